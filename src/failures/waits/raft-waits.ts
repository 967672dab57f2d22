import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import { termIn } from '../../testkit/raft/messages/call.ts';
import { field } from '../record/describe-step.ts';
import { entriesField, understands } from '../record/raft-calls.ts';
import { timeOf } from '../record/row.ts';
import type { Criterion } from '../slice/focus.ts';
import { electionWaits } from './election-waits.ts';
import { describeSeries, lastEnded, reactionTo, receiverOf, seriesOf, showRequest } from './exchange.ts';
import { type Group, lacksSnapshot, liveGroups, notSending, reachedAt, TIMEOUT_MS_MAX } from './live-groups.ts';
import { eventBeforeEnd, lastEventOf, PATIENCE_MS, type Wait } from './wait.ts';

const END = Number.POSITIVE_INFINITY;

/** The waits of the first Raft group that has a connected majority, but has no leader or does not apply its log. */
export function raftWaits(run: RecordedRun): Wait[] {
  const all = liveGroups(run).map((group) =>
    group.leader === undefined ? electionWaits(group) : logWaits(group, group.leader),
  );
  return all.find((waits) => waits.length > 0) ?? [];
}

function logWaits(group: Group, leader: number): Wait[] {
  const { run, present, calls } = group;
  if (!understands(run, 'append')) return [];
  const recent = eventBeforeEnd(run, PATIENCE_MS);
  const told = calls.findLast(({ from, sent, kind }) => from === leader && kind === 'append' && sent <= recent);
  const known = isHeldUp(run, leader) ? told?.leaderCommit || 0 : 0;
  const committed = Math.max(known, ...present.map((node) => reachedAt(run, node, recent)));
  const isBehind = (node: number) =>
    !isHeldUp(run, node) &&
    reachedAt(run, node, END) < committed &&
    reachedAt(run, node, END) === reachedAt(run, node, recent);
  const behind = isBehind(leader) ? undefined : present.find(isBehind);
  if (behind !== undefined) return followerWaits(group, { leader, follower: behind, committed });
  const last = Math.max(committed, lastOwnIndex(group, leader, recent));
  if (last <= reachedAt(run, leader, END)) return [];
  const has = (node: number) =>
    node === leader ||
    calls.some((call) => call.from === leader && call.to === node && call.isAccepted && call.lastIndex >= last);
  const wait = notApplying(group, leader, `it is leader and has index ${last} in its log`);
  const lacking = present.find((node) => !has(node));
  if (lacking !== undefined && present.filter(has).length * 2 <= group.servers.length)
    return followerWaits(group, { leader, follower: lacking });
  if (isHeldUp(run, leader)) return [];
  const acknowledged = calls.filter((call) => call.from === leader && call.isAccepted && call.lastIndex >= last);
  return [{ ...wait, sends: acknowledged.findLast(({ returned }) => returned !== undefined) }];
}

/** Has the test's service not yet taken the server's last message? That wait is the test's doing. */
function isHeldUp({ record: { steps } }: RecordedRun, server: number): boolean {
  const last = steps.findLast(
    ({ node, told, applies, installs }) => node === server && (told === 'applied' || applies || installs),
  );
  return (last?.applies ?? last?.installs) !== undefined && steps.some(({ told }) => told === 'applied');
}

/** The leader's last index at an event, if the entry is of its term: older ones need not be committed. 0: there is none. */
function lastOwnIndex({ run, calls, since }: Group, leader: number, until: number): number {
  const { term } = run.knownRoleAt(leader, until);
  const started = run.record.steps
    .flatMap(({ node, event, returns = [] }) => (node === leader && event > since && event <= until ? returns : []))
    .map(({ value }) => run.value(value))
    .findLast((value) => field(value, 'isLeader') === true && field(value, 'term') === term && field(value, 'index'));
  const sent = calls.findLast(
    (call) => call.from === leader && call.sent <= until && termIn(call, call.lastIndex) === term,
  );
  return Math.max(Number(field(started, 'index')) || 0, sent?.lastIndex || 0);
}

function notApplying({ run, since }: Group, node: number, although: string): Wait {
  const last = run.record.steps.findLast((step) => step.node === node && (step.applies ?? step.installs) !== undefined);
  const index = reachedAt(run, node, END);
  const quiet = Math.max(since, last?.event ?? 0, run.changesOf(node).at(-1)?.at ?? 0);
  return {
    node,
    text: `has applied nothing${index === 0 ? '' : ` after index ${index}`}, although ${although}`,
    criteria: [{ event: lastEventOf(run, node), effect: 'apply', missing: { since: quiet } }],
  };
}

/** A follower lacks entries, or has them and does not apply them. */
function followerWaits(
  group: Group,
  { leader, follower, committed }: { leader: number; follower: number; committed?: number },
): Wait[] {
  const { run, calls, since } = group;
  const name = run.name(follower);
  const own = calls.filter(({ from, to, kind }) => from === leader && to === follower && kind !== 'vote');
  const sinceAccepted = own.slice(own.findLastIndex(({ isAccepted }) => isAccepted) + 1);
  const series = seriesOf(run, sinceAccepted);
  // A snapshot that is sent again and again is the reason why the entries after it are rejected.
  const repeated = series.filter(
    ({ end, messages }) => end === 'unanswered' || (end !== 'lost' && messages.length > 1),
  );
  const first = repeated.find(({ end }) => end === 'answered') ?? repeated[0];
  if (first !== undefined) {
    const text = `has not brought ${name} up to date since ${timeOf(run, sinceAccepted[0]!.sent)}: ${describeSeries(run, series)}`;
    const unsent = notSending(run, { node: leader, since: sinceAccepted[0]!.sent }, 'snapshot');
    const why = lacksSnapshot(run, sinceAccepted) ? [unsent] : [];
    return [
      { node: leader, text, criteria: [...why, ...reactionTo(run, first)], sends: lastEnded(first) },
      ...receiverOf(run, first),
    ];
  }
  const last = own.findLast(({ replied }) => replied !== undefined);
  if (last === undefined || last.sent < eventBeforeEnd(run, TIMEOUT_MS_MAX)) {
    const quiet = own.at(-1)?.sent ?? since;
    const text = `is leader, and has sent ${name} nothing since ${timeOf(run, quiet)}`;
    return [{ node: leader, text, criteria: [notSending(run, { node: leader, since: quiet }, 'append')] }];
  }
  const text = `last sent ${name} ${showRequest(run, last)}`;
  const waits = committed === undefined ? [] : [notApplying(group, follower, `index ${committed} is committed`)];
  if (Math.min(last.lastIndex, last.leaderCommit) > reachedAt(run, follower, END))
    return [...waits, { node: leader, text, criteria: [] }];
  const empty: Criterion = { event: last.sent, effect: 'send', field: entriesField(last) };
  return [{ node: leader, text, criteria: [empty], sends: last }, ...waits.map((wait) => ({ ...wait, criteria: [] }))];
}
