import { showNumber } from '../../base/show-number.ts';
import { type Action, describeAction } from '../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import { showCall, showOperation } from '../record/describe-step.ts';
import { exitsOf } from '../record/exits.ts';
import { groupOf } from '../record/raft-calls.ts';
import { type Attempts, attemptsOf, groupName, pendingOf } from '../record/requests.ts';
import { msAt, timeOf } from '../record/row.ts';
import type { Criterion } from '../slice/focus.ts';
import {
  announcedIn,
  deposalAfter,
  describeDeposal,
  describeSeries,
  isInVain,
  lastEnded,
  reactionTo,
  receiverOf,
  seriesOf,
} from './exchange.ts';
import { eventBeforeEnd, lastEventOf, lastFault, PATIENCE_MS, type Series, type Wait } from './wait.ts';

/** The course allows a second after a partition has healed, and the old leader hears of the new term with a heartbeat. */
const DEPOSED_MS = 750;

/** RPCs are looked at for this long before the end: a failed one can take seconds, and a task is reassigned after ten. */
const WINDOW_MS = 15_000;
/** Further ends of a client's RPCs are only those of an unreliable network. */
const SHOWN_MAX = 3;
/** With so many RPCs, a clerk has been round all its servers. */
const LATEST = { ms: 3_000, rpcs: 20 } as const;
/** Fewer refusals belong to every change of leader or configuration. */
const TIMES_MIN = 3;
/** The record of a hang may end this soon after the last progress, so earlier refusals may belong to finished work. */
const REFUSED_MS = 5_000;

/** The calls of the test that have not returned for a long time, on nodes that still run. The oldest comes first. */
export function pendingCalls(run: RecordedRun): RecordedStep[] {
  const { steps, stops } = run.record;
  const returned = new Set(steps.flatMap(({ returns = [] }) => returns.map(({ calledAt }) => calledAt)));
  const recent = eventBeforeEnd(run, PATIENCE_MS);
  return steps.filter(
    ({ call, event, node }) =>
      call !== undefined &&
      event <= recent &&
      !returned.has(event) &&
      !stops.some((stop) => stop.node === node && stop.event >= event),
  );
}

/** Has a client's call been open for long, and for longer than any other call has taken? */
export function hasHangingCall(run: RecordedRun): boolean {
  const msOf = ({ call, end = Number.POSITIVE_INFINITY }: Attempts) => msAt(run, end) - msAt(run, call);
  const longest = attemptsOf(run).reduce((most, each) => Math.max(most, each.end ? msOf(each) : 0), PATIENCE_MS);
  return pendingOf(run).some((each) => msOf(each) > longest);
}

/** Have any of a node's last RPCs arrived? */
export function isHeard(run: RecordedRun, node: number): boolean {
  const since = windowOf(run);
  return run.record.messages.some(({ from, sent, arrived }) => from === node && sent >= since && arrived !== undefined);
}

/** Is it a method of Raft or of the replicated state machine, which a server answers without RPCs of the call's own? */
export function isOfServer(call: RecordedStep['call']): boolean {
  return /^(getState|start|snapshot|submit)$/.test(call?.method ?? '');
}

/** A call that does not return, and what its RPCs have met with. */
export function callWaits(run: RecordedRun, step: RecordedStep): Wait[] {
  const { node, event, call } = step;
  if (call === undefined) return [];
  if (isOfServer(call)) return [serverCallWait(run, step, call)];
  const text = `has been in ${showOperation(run, call)} since ${timeOf(run, event)}`;
  const own = run.record.messages.filter(({ from, sent }) => from === node && sent >= event);
  // A client's earlier RPCs may have gone to a former leader or owner.
  const latest = Math.min(eventBeforeEnd(run, LATEST.ms), own.at(-LATEST.rpcs)?.sent ?? 0);
  const since = Math.min(Math.max(windowOf(run), run.isClient(node) ? latest : 0), own.at(-1)?.sent ?? 0);
  // A clerk rightly keeps asking for the configuration.
  const isPoll = ({ last }: Series) => announcedIn(run, last.value) !== undefined;
  const recent = own.filter(({ sent }) => sent >= since);
  const all = seriesOf(run, recent);
  const polls = all.filter(isPoll);
  const isOfPolls = ({ last }: Series) =>
    polls.some((each) => each.last.method === last.method && groupName(run, each.last.to) === groupName(run, last.to));
  const series = [...all.filter((each) => !isOfPolls(each)), ...polls];
  const seen = { step, series: series.filter((each, at) => at < SHOWN_MAX || each === polls[0]) };
  const [first] = series;
  const last = run.step(own.at(-1)?.returned);
  // A clerk that has all its replies and sends nothing more is stuck in its own code.
  if (first === undefined || (last !== undefined && first.end !== 'unanswered' && isSilentSince(run, last, first, own)))
    return [{ node, text, criteria: [{ event: (last ?? step).event, isBlocked: true }], call: seen }];
  const reaction = reactionTo(run, first);
  const others = receiverOf(run, first);
  // The other question is why the clerk does not return.
  const criteria: Criterion[] = reaction.map((each) => ({ ...each, method: call.method }));
  if (isInVain(series) && groupOf(run, first.last.to).some((server) => series.every(({ last }) => last.to !== server)))
    criteria.unshift({ event: first.last.sent, isMisdirected: true });
  const isCut = first.messages.length > 1 && own.some(({ sent }) => sent < since);
  const window = isCut ? `; in the last ${showNumber((run.record.endMs - msAt(run, since)) / 1_000, 0)} s` : '';
  const whole = `${text}${window}: ${describeSeries(run, series)}`;
  return [{ node, text: whole, criteria, sends: lastEnded(first), call: seen }, ...others];
}

/** A clerk that has been refused again and again may only be backing off, so it gets more time. */
function isSilentSince(
  run: RecordedRun,
  reply: RecordedStep,
  series: Series,
  own: readonly RecordedMessage[],
): boolean {
  if (reply.event < windowOf(run)) return true;
  const refusals = series.end === 'refused' ? own.filter(({ value }) => value === series.last.value) : [];
  return run.isClient(reply.node) && refusals.length < TIMES_MIN && reply.atMs <= run.record.endMs - LATEST.ms;
}

/** Raft's own methods never wait. A submission does, as long as its server leads. */
function serverCallWait(
  run: RecordedRun,
  step: RecordedStep,
  { method, args }: NonNullable<RecordedStep['call']>,
): Wait {
  const { node, event } = step;
  const list = run.value(args);
  const call = showCall(run.method(method), Array.isArray(list) ? list.slice(0, 1) : list);
  const criteria: Criterion[] = [{ event, isBlocked: true }];
  if (method !== 'submit') {
    const action: Action = { kind: 'never-returns', call };
    return {
      node,
      text: describeAction(action),
      criteria,
      mistake: { event, action, ...(method === 'snapshot' && { rule: 'all.no-deadlock/unlock-to-apply' }) },
    };
  }
  const isOverdue = (deposalAfter(run, step) ?? Number.POSITIVE_INFINITY) <= eventBeforeEnd(run, DEPOSED_MS);
  if (!isOverdue) return { node, text: `has been in ${call} since ${timeOf(run, event)}`, criteria };
  const action: Action = { kind: 'never-returns', call, deposal: describeDeposal(run, step) };
  return {
    node,
    text: describeAction(action),
    criteria,
    mistake: { event, action, rule: 'replicated.progress/stop-waiting', isOmission: true, isBlocked: true },
  };
}

/** The RPCs between servers of different groups, or between workers and their coordinator, that get nowhere. */
export function serverWaits(run: RecordedRun): Wait[] {
  const since = windowOf(run);
  const isRaft = ({ from, to }: { from: number; to: number }) => groupOf(run, from).includes(to);
  const messages = run.record.messages.filter(
    (message) =>
      (message.sent >= since || (message.replied === undefined && message.sent >= lastFault(run))) &&
      !run.isClient(message.from) &&
      !isRaft(message),
  );
  // Groups ask their controller all the time. In MapReduce, the polling is the wait.
  const isPollingIdle = run.record.steps.some(({ node, role }) => role !== undefined || run.isClient(node));
  const all = seriesOf(run, messages);
  const series = all.find(
    ({ end, last, messages: { length } }) =>
      end === 'unanswered' ||
      (length >= TIMES_MIN && (!isPollingIdle || (end === 'refused' && stillStands(run, last, all)))),
  );
  if (series === undefined) return isPollingIdle ? [] : endedWaits(run);
  // Two groups may be waiting for each other.
  const own = series.messages.filter(({ from }) => from === series.last.from);
  const text = `keeps waiting: ${describeSeries(run, [isPollingIdle ? { ...series, messages: own } : series])}`;
  const criteria = series.end === 'answered' ? [] : reactionTo(run, series);
  return [{ node: series.last.from, text, sends: lastEnded(series), criteria }, ...receiverOf(run, series)];
}

/** Is a refusal recent, and has the same request not been granted since? */
function stillStands(run: RecordedRun, refused: Series['last'], all: readonly Series[]): boolean {
  const granted = all.flatMap(({ end, messages }) => (end === 'answered' ? messages : []));
  return (
    refused.sent >= eventBeforeEnd(run, REFUSED_MS) &&
    !granted.some(({ method, args, sent }) => method === refused.method && args === refused.args && sent > refused.sent)
  );
}

/** The exchange for which a run was stopped. The failure names the step of its last reply. */
export function repeatWaits(run: RecordedRun, [named]: readonly KeyEvent[]): Wait[] {
  const step = run.step(named?.event);
  const last = step && run.messageOf(step);
  if (last === undefined) return [];
  const alike = run.record.messages.filter(
    ({ from, to, method, value, returned }) =>
      from === last.from && to === last.to && method === last.method && value === last.value && returned !== undefined,
  );
  const [series] = seriesOf(run, alike);
  if (series === undefined) return [];
  const text = `has repeated itself since ${timeOf(run, alike[0]?.sent ?? last.sent)}: ${describeSeries(run, [series])}`;
  return [{ node: last.from, text, criteria: [], sends: last }, ...receiverOf(run, series)];
}

/** The last worker that has ended by itself, and the reply on which it did. */
function endedWaits(run: RecordedRun): Wait[] {
  const { steps, messages } = run.record;
  const stop = exitsOf(run).at(-1);
  const step = steps.findLast(({ node, event }) => node === stop?.node && event <= stop.event);
  if (step === undefined || run.statusAt(step.node, step.event).role?.term) return [];
  const series = seriesOf(run, messages.filter(({ from }) => from === step.node).slice(-1));
  const text = `ended at ${timeOf(run, step.event)}${series.length === 0 ? '' : `, after ${describeSeries(run, series)}`}`;
  return [
    { node: step.node, text, criteria: [{ event: step.event, effect: 'return' }] },
    ...series.flatMap((each) => receiverOf(run, each)),
  ];
}

/** The statement that made a value which the test could not use: the result of a call, or else an ApplyMsg. */
export function ignoredValueWaits(run: RecordedRun, [named]: readonly KeyEvent[]): Wait[] {
  const { node, event, call } = run.step(named?.event) ?? {};
  if (node !== undefined && event !== undefined && call !== undefined) {
    const text = `returns the index that the test waits for from ${run.method(call.method)}()`;
    return [{ node, text, criteria: [{ event, method: call.method, field: 'index' }] }];
  }
  const leader = run.record.steps.findLast(({ role }) => role?.isLeader)?.node;
  const criteria: Criterion[] = [{ event: lastEventOf(run, leader ?? -1), effect: 'apply', field: 'CommandValid' }];
  return leader === undefined ? [] : [{ node: leader, text: 'has delivered no valid ApplyMsg', criteria }];
}

function windowOf(run: RecordedRun): number {
  return Math.max(lastFault(run), eventBeforeEnd(run, WINDOW_MS));
}
