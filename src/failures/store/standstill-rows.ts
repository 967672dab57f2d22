import { cutMiddle } from '../../base/cut-middle.ts';
import { groupsOf } from '../../base/group-by.ts';
import { remembered } from '../../base/remembered.ts';
import type { TableRow } from '../../testkit/lab-test/root-cause.ts';
import type { ParsedCode } from '../own-code/parsed-code.ts';
import { nameOf, shorten, showCall, showValue } from '../record/describe-step.ts';
import type { Json, RecordedRun } from '../record/recorded-run.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import { lastEventOf, timeOf } from '../waits/wait.ts';
import { constantNames } from './constant-names.ts';
import { groupLabel } from './shard-groups.ts';
import { describeConfigurations, describeStates, fieldOf, type ShardStates, showRanges } from './shard-states.ts';
import type { Repeated, StandingClient, StandingGroup, Standstill } from './standstill.ts';

const TABLES_MAX = 2;
/** A variable with more different values counts something, and is no state. */
const STATES_MAX = 5;

/** A row for the controller, for each group, and for the clients that wait. */
export function standstillRows(
  run: RecordedRun,
  code: ParsedCode,
  { controller, groups, clients }: Standstill,
): TableRow[] {
  const sources = Object.entries(code.code.sources).flatMap(([file, text]) => (isOfRaft({ file }) ? [] : text));
  const namesOf = remembered((field: string) => constantNames(sources, field.replace('#', '')));
  const labelOf = (gid: Json | undefined) => {
    const group = groups.find((each) => each.gid === String(gid));
    return group ? groupLabel(run, group.node) : `gid ${gid}`;
  };
  const ofController = controller.map(({ key, num, owners, event }) => {
    const shares = groupsOf([...owners.keys()], (shard) => owners[shard]);
    const given = shares.map((shards) => `${showRanges(shards)} to ${labelOf(owners[shards[0]])}`).join('; ');
    return {
      event,
      who: 'controller',
      text: `${key === undefined ? 'config' : shorten(key, 24)} ${num} gives ${given}`,
    };
  });
  const isSettled = controller.every(({ num }) => num === controller[0]?.num);
  return [
    ...ofController.slice(0, isSettled ? 1 : 2),
    ...groups.map((group) => ({
      event: lastEventOf(run, group.node),
      who: groupLabel(run, group.node),
      text: describeGroup(run, group, namesOf),
    })),
    ...clients.map((client) => ({
      event: client.operation.call,
      who: run.name(client.operation.node),
      text: describeClient(run, client),
    })),
  ];
}

function describeGroup(
  run: RecordedRun,
  { node, gid, status, configurations, tables, repeats, leftOver }: StandingGroup,
  namesOf: (field: string) => ReadonlyMap<string, string>,
): string {
  const textsOf = ({ states }: ShardStates) => [...new Set([...states.values()].map(({ text }) => text))];
  const isWorded = (table: ShardStates) =>
    namesOf(fieldOf(table.path)).size > 0 || textsOf(table).some((text) => !/^-?\d/.test(text));
  const shown = tables.filter((each) => isWorded(each) || textsOf(each).length <= STATES_MAX);
  shown.sort((a, b) => Number(isWorded(b)) - Number(isWorded(a)));
  const facts = [
    gid !== undefined && groupLabel(run, node) !== `group ${gid}` && `gid ${gid}`,
    { led: '', leaderless: run.hasRoles ? 'no leader' : '', down: 'down' }[status],
    describeConfigurations(configurations),
    ...shown.slice(0, TABLES_MAX).map((table) => describeStates(table, namesOf(fieldOf(table.path)))),
    leftOver && `its leader has no entry of its own term, so index ${leftOver.index} cannot commit (Raft §5.4.2)`,
    repeats && describeRepeated(run, repeats, status === 'down' ? 'was repeating' : 'repeats'),
  ];
  return facts.filter(Boolean).join('; ') || 'up';
}

function describeClient(run: RecordedRun, { operation, shard, repeats }: StandingClient): string {
  const method = run.method(operation.method);
  const call =
    shard === undefined
      ? method
      : `${showCall(method, [run.value(operation.args)].flat().slice(0, 1))}, shard ${shard},`;
  const waits = `${call} since ${timeOf(run, operation.call)}`;
  if (repeats === undefined) return waits;
  if (shard === undefined || !repeats.isAnswered) return `${waits}; ${describeRepeated(run, repeats)}`;
  return `${waits}: ${showReply(run, repeats)} from ${groupLabel(run, repeats.last.to)}`;
}

function describeRepeated(run: RecordedRun, repeated: Repeated, verb: string = 'repeats'): string {
  const { last, isAnswered } = repeated;
  const args = last.key === undefined ? showNumbers(run.spelled(last.args)) : `(${shorten(last.key, 24)})`;
  const rpc = `${nameOf(last)}${args} to ${isAnswered || last.failed ? groupLabel(run, last.to) : run.name(last.to)}`;
  if ((last.returned ?? last.failed) === undefined) return `${rpc} has had no reply since ${timeOf(run, last.sent)}`;
  return `${verb} ${rpc}: ${last.returned === undefined ? 'no reply' : showReply(run, repeated)}`;
}

function showReply(run: RecordedRun, { last }: Repeated): string {
  const reply = run.spelled(last.value);
  return last.err === 'OK' ? `OK ${showNumbers(reply)}`.trimEnd() : cutMiddle(showValue(reply), 40);
}

/** The small numbers of a message, which are those of shards and configurations. */
function showNumbers(message: Json): string {
  const fields = Object.entries(typeof message === 'object' ? (message ?? {}) : {}).filter(([, value]) =>
    [value].flat().every((each) => typeof each === 'number' && Math.abs(each) < 10_000),
  );
  const texts = fields.slice(0, 3).map(([name, value]) => `${name}: ${cutMiddle(JSON.stringify(value), 24)}`);
  return texts.length > 0 ? `{${texts.join(', ')}}` : '';
}
