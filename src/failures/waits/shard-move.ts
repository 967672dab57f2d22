// A clerk of a sharded store is mostly refused with good reason. Its hang begins where the move of a shard has stopped.

import { groupsOf } from '../../base/group-by.ts';
import type { Json, RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage } from '../../testkit/lab-test/observed-run/run-record.ts';
import { firstOf } from '../obligations/obligation.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { field } from '../record/describe-step.ts';
import { groupName, requestsOf } from '../record/requests.ts';
import { timeOf } from '../record/row.ts';
import { configurationIn, groupLabel, onlyAsks, serverGroupsOf } from '../store/shard-groups.ts';
import { shardVariablesOf } from '../store/shard-states.ts';
import { type Holding, holdingsOf } from '../trail/holdings.ts';
import { isSharded, marksOf } from '../trail/trail.ts';
import { describeSeries, endOf, lastEnded, seriesOf, showRequest, untriedLeader } from './exchange.ts';
import { eventBeforeEnd, type Wait } from './wait.ts';

const END = Number.POSITIVE_INFINITY;
/** A group that still tries to move a shard sends a request within this time. */
const RETRY_MS = 3_000;

/** A shard that a server keeps refusing to serve. */
interface Move {
  run: RecordedRun;
  code: ParsedCode | undefined;
  server: number;
  shard: number;
  /** The RPCs that no clerk has sent. */
  requests: readonly RecordedMessage[];
}

/** The point at which the move of a shard has stopped, given the last refusal of a clerk's request. */
export function stoppedMove(
  run: RecordedRun,
  code: ParsedCode | undefined,
  refused: RecordedMessage,
): Wait | undefined {
  const key = field(run.value(refused.args), 'key');
  const [, mark] = typeof key === 'string' ? marksOf(run, key) : [];
  if (mark === undefined) return undefined;
  const requests = requestsOf(run).filter(({ from }) => !run.name(from).startsWith('clerk'));
  const move = { run, code, server: refused.to, shard: Number(mark.slice(1, -1)), requests };
  const found = firstOf([wrongConfiguration, askedInVain, abandonedRequest], (find) => find(move));
  return found && { ...found, isOfMove: true };
}

/** A group adopts the configurations one by one, and each only after the shards of the one before have arrived. */
function wrongConfiguration(move: Move): Wait | undefined {
  const { run, code, server } = move;
  // Since 2025, groups do not follow the configurations.
  if (code === undefined || isSharded(run)) return undefined;
  const [configuration] = shardVariablesOf(run, code, server).configurations;
  const paths = configuration ? ['.Num', '.num'].map((name) => [...configuration.path, name]) : [];
  const adoptions = holdingsOf(run, code, paths).filter(
    ({ step, site, before, after, isRestore }) =>
      step.applies && code.statementAt(site) && before && after && !isRestore,
  );
  const waitAt = ({ step, site }: Holding, text: string): Wait => ({
    node: step.node,
    text,
    criteria: [{ event: step.event, site }],
  });
  const jump = adoptions.find(({ step, before, after }) => {
    const distance = Number(after) - Number(before);
    // The record may join the changes of one step.
    return distance < 0 || distance > (step.applies?.length ?? 0);
  });
  if (jump !== undefined)
    return waitAt(jump, `went from configuration ${jump.before} to ${jump.after} at ${timeOf(run, jump.step.event)}`);
  return firstOf(
    groupsOf(adoptions, ({ step }) => groupName(run, step.node)),
    (own) =>
      firstOf(own, (next) => {
        const num = Number(next.before);
        const giver = giverOf(move, next.step.node, num);
        // The old owner may send the shard as soon as it has that configuration itself.
        const since = adoptions.find(({ after }) => Number(after) === num)?.step.event;
        if (
          giver === undefined ||
          since === undefined ||
          hasExchanged(move, [giver, next.step.node], since, next.step.event)
        )
          return undefined;
        const lack = `before ${groupLabel(run, giver)} had handed over shard ${move.shard} for configuration ${num}`;
        return waitAt(next, `adopted configuration ${next.after} at ${timeOf(run, next.step.event)}, ${lack}`);
      }),
  );
}

/** A server of the group from which a configuration moves the shard to a server's group. */
function giverOf({ run, requests, shard }: Move, server: number, num: number): number | undefined {
  const replies = new Set(requests.map(({ value }) => value));
  const configurations = [...replies].flatMap((value) => configurationIn(run.value(value)) ?? []);
  const ownerIn = (wanted: number) => `group ${configurations.find((each) => each.num === wanted)?.owners[shard]}`;
  if (ownerIn(num) !== groupLabel(run, server) || ownerIn(num - 1) === ownerIn(num)) return undefined;
  return serverGroupsOf(run)
    .flat()
    .find((node) => groupLabel(run, node) === ownerIn(num - 1));
}

/** Has any RPC between the groups of two servers arrived between two events, without being refused? */
function hasExchanged({ run, requests }: Move, servers: readonly number[], since: number, until: number): boolean {
  const names = servers.map((node) => groupName(run, node));
  return requests.some(
    (each) =>
      [each.from, each.to].every((node) => names.includes(groupName(run, node))) &&
      (each.arrived ?? END) <= until &&
      (each.replied ?? END) >= since &&
      !['refused', 'redirected'].includes(endOf(run, each, END) ?? ''),
  );
}

/** A server that keeps calling only those servers of a group which cannot help it. */
function askedInVain({ run, requests }: Move): Wait | undefined {
  const since = eventBeforeEnd(run, RETRY_MS);
  const recent = requests.filter(({ sent }) => sent > since);
  return firstOf(
    groupsOf(recent, ({ from, to }) => `${from} ${groupName(run, to)}`),
    (own) => {
      const series = seriesOf(run, own);
      const leader = untriedLeader(run, series, own);
      if (series[0] === undefined || leader === undefined) return undefined;
      const text = `does not try ${run.name(leader)}, which leads: ${describeSeries(run, series)}`;
      return { node: own[0].from, text, criteria: [], sends: lastEnded(series[0]) };
    },
  );
}

/** A request for the shard that has never succeeded, and that nobody sends any more. */
function abandonedRequest({ run, requests, shard }: Move): Wait | undefined {
  const moves = requests.filter(({ args }) => shardsIn(run.value(args)).includes(shard));
  const overdue = eventBeforeEnd(run, RETRY_MS);
  const abandoned = groupsOf(moves, ({ from, to, method, args }) =>
    JSON.stringify([
      onlyAsks(run, from) || groupName(run, from),
      groupName(run, to),
      method,
      shardsIn(run.value(args)),
    ]),
  ).flatMap((alike) => {
    const failed = alike.slice(alike.findLastIndex((each) => endOf(run, each, END) === 'answered') + 1);
    const series = seriesOf(run, failed);
    const last = failed.findLast(({ returned, failed: given }) => (returned ?? given) !== undefined);
    // The servers of a group may be asked all at once, and one success is enough then.
    const hasSucceeded = alike.some((each) => each.args === last?.args && endOf(run, each, END) === 'answered');
    return last && !hasSucceeded && failed.every(({ sent }) => sent <= overdue) ? { last, series, failed } : [];
  });
  const { last, series, failed } = abandoned.at(-1) ?? {};
  if (last === undefined || series === undefined) return undefined;
  // The record may end before the run, and an RPC may still be on its way, so only this silence is known.
  const silence = `between ${timeOf(run, (failed?.at(-1) ?? last).sent)} and ${timeOf(run, END)}`;
  const text = `has not repeated ${showRequest(run, last)} ${silence}: ${describeSeries(run, series)}`;
  return { node: last.from, text, criteria: [], sends: last };
}

/** The shards that a request names. Where a solution calls them otherwise, nothing is known about its requests. */
function shardsIn(args: Json): number[] {
  const fields = typeof args === 'object' && args !== null ? Object.entries(args) : [];
  return fields.flatMap(([name, value]) =>
    /shard/i.test(name) ? [value].flat().filter((each) => typeof each === 'number') : [],
  );
}
