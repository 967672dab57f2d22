import { groupsOf } from '../../../base/group-by.ts';
import { showNumber, showTimes } from '../../../base/show-number.ts';
import { showPath } from '../../../harness/nodes/variables/value.ts';
import { entriesField, type RaftCall, raftCalls, raftGroups } from '../../record/raft-calls.ts';
import type { RecordedRun } from '../../record/recorded-run.ts';
import { stateAt } from '../../record/saved-state.ts';
import type { KeyEvent } from '../key-event.ts';
import { cause, consequence, mistake, msBetween, type Obligation, stepsOf } from '../obligation.ts';
import { raftVariables, slotOf, valueAt } from '../raft/raft-variables.ts';

/** The hand-out allows ten heartbeats a second. An entry and its commit may take some more. */
const HEARTBEATS_PER_SECOND_MAX = 30;
/** A correct leader may announce each commit at once. */
const CALLS_PER_ENTRY = 2;
/** Fewer calls are no pattern. */
const CALLS_MIN = 20;

/** A group sends no more RPCs than it needs. The step is a typical one of those that it sends too many of. */
export const sendsSparingly: Obligation = ({ run }) => {
  const calls = raftCalls(run);
  const votes = calls.filter(({ kind }) => kind === 'vote');
  const appends = calls.filter(({ kind }) => kind === 'append');
  if (votes.length > Math.max(CALLS_MIN, appends.length))
    return [
      cause(run, typicalOf(run, votes).sent, `asks for votes; the servers send ${showNumber(votes.length)} such RPCs`),
    ];
  const links = groupsOf(appends, ({ to, term }) => `${to} ${term}`).sort((a, b) => b.length - a.length);
  const [busiest] = links;
  return busiest && (tooManyHeartbeats(run, busiest) ?? sentAgain(run, links) ?? tooManyCalls(run, busiest));
};

/** The saved state stays small. The step is the last save of the largest one. */
export const stateStaysSmall: Obligation = ({ run, failure: { event: end } }) => {
  const sizeOf = (node: number) => run.savedAt(node, end).length;
  const [node = -1] = raftGroups(run)
    .flat()
    .sort((a, b) => sizeOf(b) - sizeOf(a));
  const step = stepsOf(run, node, 0, end).findLast(({ persists }) => persists !== undefined);
  if (step === undefined) return undefined;
  const { length } = stateAt(run, node, step.event).log;
  const what = `saves its state${length === 0 ? '' : `, with a log of length ${showNumber(length)}`}`;
  return [cause(run, step.event, what, { effect: 'save' })];
};

function tooManyHeartbeats(run: RecordedRun, link: readonly RaftCall[]): KeyEvent[] | undefined {
  const empty = link.filter(({ entries }) => entries.length === 0);
  const seconds = msBetween(run, link[0]!.sent) / 1_000;
  if (empty.length < Math.max(CALLS_MIN, seconds * HEARTBEATS_PER_SECOND_MAX)) return undefined;
  const { sent, to, name } = typicalOf(run, empty);
  const what = `sends ${run.name(to)} ${showNumber(empty.length)} ${name} without entries in ${showNumber(seconds)} s`;
  const entries = (link.at(-1)?.lastIndex ?? 0) - link[0]!.index;
  const isProved = empty.length >= seconds * HEARTBEATS_PER_SECOND_MAX + CALLS_PER_ENTRY * Math.max(0, entries || 0);
  return [{ ...(isProved ? mistake(run, sent, what, 'limit-heartbeats') : cause(run, sent, what)), effect: 'sleep' }];
}

/** Calls with an entry that an earlier call has carried to the same follower. */
function sentAgain(run: RecordedRun, links: readonly (readonly RaftCall[])[]): KeyEvent[] | undefined {
  const repeats = links.flatMap((link) => {
    const carrying = link.filter(({ entries, isAccepted }) => entries.length > 0 && isAccepted);
    return carrying.filter(({ index }, place) => index < (carrying[place - 1]?.lastIndex ?? 0));
  });
  if (repeats.length === 0) return undefined;
  const typical = typicalOf(run, repeats);
  const { sent, from, to, index, zero } = typical;
  const what = `sends ${run.name(to)} index ${index + 1} again: entries are repeated ${showTimes(repeats.length)}`;
  const { nextIndex } = raftVariables(run);
  const path = nextIndex && [...nextIndex, slotOf(run, { to })];
  const next = valueAt(run, from, sent, path);
  const acknowledged = raftCalls(run).findLast(
    (call) =>
      call.from === from &&
      call.to === to &&
      call.isAccepted &&
      call.lastIndex > index &&
      (call.returned ?? Number.NaN) <= sent,
  );
  if (path === undefined || acknowledged?.returned === undefined || next?.text !== String(index + zero + 1))
    return [cause(run, sent, what, { field: entriesField(typical) })];
  const { returned, lastIndex } = acknowledged;
  if (next.writer.event > returned) return [cause(run, sent, what, { site: next.writer.site })];
  const keeps = `learns that ${run.name(to)} has index ${lastIndex}, but has ${showPath(path.slice(1))} = ${next.text}`;
  const focus = { variable: path.slice(0, -1) };
  return returned === sent
    ? [cause(run, sent, what, focus)]
    : [cause(run, returned, keeps, focus), consequence(run, sent, what)];
}

function tooManyCalls(run: RecordedRun, link: readonly RaftCall[]): KeyEvent[] {
  const { sent, to, name } = typicalOf(run, link);
  return [cause(run, sent, `sends ${run.name(to)} one of ${showNumber(link.length)} ${name}`)];
}

/** The middle one of the calls that are sent on the most frequent way through the code. */
function typicalOf(run: RecordedRun, calls: readonly RaftCall[]): RaftCall {
  const wayOf = ({ sent }: RaftCall) => run.step(sent)?.ran ?? run.step(sent)?.told;
  const [alike = calls] = groupsOf(calls, wayOf).sort((a, b) => b.length - a.length);
  return alike[alike.length >> 1]!;
}
