import { cutMiddle } from '../../base/cut-middle.ts';
import { groupBy } from '../../base/group-by.ts';
import { showNumber, showTimes } from '../../base/show-number.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep, TextId } from '../../testkit/lab-test/observed-run/run-record.ts';
import { field, nameOf, shorten, showValue } from '../record/describe-step.ts';
import { timeOf } from '../record/row.ts';
import type { Criterion } from '../slice/focus.ts';
import { configurationIn, serverGroupsOf } from '../store/shard-groups.ts';
import { ENDS, eventBeforeEnd, PATIENCE_MS, type Series, type Wait } from './wait.ts';

type End = Series['end'];

/** Series named in one sentence. */
const SERIES_MAX = 3;
const NAMES_MAX = 3;
/** With so many RPCs, a sender could have been round all its servers. Fewer failures belong to every change of leader. */
const TRIES_MIN = 10;

/** Sorts RPCs by their ends, the most telling first. Those that are still under way are left out. */
export function seriesOf(run: RecordedRun, messages: readonly RecordedMessage[]): Series[] {
  const recent = eventBeforeEnd(run, PATIENCE_MS);
  const ended = messages.flatMap((message) => {
    const own = endOf(run, message, recent);
    const end = own === 'answered' && isRetried(run, message, messages) ? 'retried' : own;
    return end === undefined || message.isCopy ? [] : { end, message };
  });
  return [...groupBy(ended, ({ end, message }) => `${message.method} ${end} ${errorOf(run, message)}`).values()]
    .map((alike) => ({
      end: alike[0]!.end,
      messages: alike.map(({ message }) => message),
      last: (alike.findLast(({ message }) => isLeadersAnswer(run, message)) ?? alike[alike.length - 1]!).message,
    }))
    .sort(
      (a, b) =>
        ENDS.indexOf(a.end) - ENDS.indexOf(b.end) ||
        Number(isLeadersRefusal(run, b)) - Number(isLeadersRefusal(run, a)) ||
        b.messages.length - a.messages.length,
    );
}

/** Only the leader can serve a clerk, so its reason counts, however many followers give another one. One refusal may be chance. */
function isLeadersRefusal(run: RecordedRun, { end, messages, last }: Series): boolean {
  return end === 'refused' && messages.length > 1 && isLeadersAnswer(run, last);
}

function isLeadersAnswer(run: RecordedRun, { from, to, replied = 0 }: RecordedMessage): boolean {
  return run.isClient(from) && run.statusAt(to, replied).role?.isLeader === true;
}

/** Does a clerk repeat a request for a key, although the reply names no error? It rightly repeats those for the configuration. */
function isRetried(run: RecordedRun, message: RecordedMessage, all: readonly RecordedMessage[]): boolean {
  const { from, args, value } = message;
  if (!run.isClient(from) || field(run.value(args), 'key') === undefined || field(run.value(value), 'err') === 'OK')
    return false;
  const { returned } =
    all.find((each) => each.args === args && each.value === value && each.returned !== undefined) ?? {};
  return returned !== undefined && all.some((each) => each.args === args && each.sent >= returned);
}

export function endOf(run: RecordedRun, message: RecordedMessage, recent: number): End | undefined {
  const { to, sent, arrived, replied, lost } = message;
  if (arrived === undefined) return lost === undefined ? undefined : 'lost';
  if (replied === undefined) {
    if (run.record.stops.some(({ node, event }) => node === to && event >= arrived)) return 'lost';
    return sent <= recent ? 'unanswered' : undefined;
  }
  if (lost !== undefined && run.isClient(message.from)) return 'unheard';
  // A follower rightly sends a client elsewhere.
  if (/leader/i.test(errorOf(run, message) ?? '') && !run.statusAt(to, arrived).role?.isLeader) return 'redirected';
  return isRefusal(run, message) ? 'refused' : 'answered';
}

function errorOf(run: RecordedRun, { value }: { value?: TextId | undefined }): string | undefined {
  // The controller's replies have this flag in the handout.
  if (field(run.value(value), 'wrongLeader') === true) return 'WrongLeader';
  const error = field(run.value(value), 'err') ?? field(run.value(value), 'error');
  return typeof error === 'string' && !/^(ok)?$/i.test(error) ? error : undefined;
}

/** The configuration in a reply. In Go, a reply with an error has an empty one, which says nothing. */
export function announcedIn(run: RecordedRun, value: TextId | undefined): ReturnType<typeof configurationIn> {
  return errorOf(run, { value }) === undefined ? configurationIn(run.value(value)) : undefined;
}

function isRefusal(run: RecordedRun, message: RecordedMessage): boolean {
  const isDenied = ['success', 'voteGranted'].some((name) => field(run.value(message.value), name) === false);
  return isDenied || errorOf(run, message) !== undefined;
}

/** Have all RPCs been lost, or sent elsewhere by a follower? */
export function isInVain(series: readonly Series[]): boolean {
  return series.every(({ end }) => end === 'lost' || end === 'redirected');
}

/**
 * The leader of a group's latest term, if a node keeps calling that group in vain, and never calls the leader.
 *
 * @param sent the node's RPCs, of which `series` are the latest.
 */
export function untriedLeader(
  run: RecordedRun,
  series: readonly Series[],
  sent: readonly RecordedMessage[],
): number | undefined {
  const [first] = series;
  if (first === undefined || !isInVain(series) || sent.length < TRIES_MIN) return undefined;
  const servers = serverGroupsOf(run).find((each) => each.includes(first.last.to)) ?? [];
  const group = servers.map((node) => ({ node, ...run.statusAt(node, Number.POSITIVE_INFINITY) }));
  const term = Math.max(...group.map(({ role }) => role?.term ?? 0));
  const leader = group.find(({ isUp, isCutOff, role }) => isUp && !isCutOff && role?.isLeader && role.term === term);
  return sent.some(({ to }) => to === leader?.node) ? undefined : leader?.node;
}

/** `Put to server 1 got ErrWrongGroup (40 times); Put to server 2 was lost (3 times)`. */
export function describeSeries(run: RecordedRun, series: readonly Series[]): string {
  const clauses = series.slice(0, SERIES_MAX).map(({ end, messages, last }) => {
    const receivers = [...new Set(messages.map(({ to }) => to))].sort((a, b) => a - b);
    const names = receivers.length > NAMES_MAX ? [`${receivers.length} servers`] : receivers.map((to) => run.name(to));
    const isDown = receivers.every((to) => !run.statusAt(to, Number.POSITIVE_INFINITY).isUp);
    const outcome = {
      unanswered: 'arrived, but got no reply',
      unheard: 'arrived, but the reply was lost',
      lost: isDown ? 'failed: down' : 'failed: unreachable',
    }[end as string];
    const show = (value: TextId | undefined) => {
      const { num } = announcedIn(run, value) ?? {};
      return num === undefined ? showValue(run.spelled(value)) : `configuration ${num}`;
    };
    const reply = show(last.value);
    const isSame =
      outcome !== undefined || messages.every(({ value }) => value === last.value || show(value) === reply);
    const times = isSame ? showTimes(messages.length) : `the last of ${showNumber(messages.length)} replies`;
    return `${nameOf(last)} to ${names.join(', ')} ${outcome ?? `got ${reply}`}${messages.length > 1 ? ` (${times})` : ''}`;
  });
  return clauses.join('; ');
}

/** A request with the lengths of its lists in their place, so that the numbers around them stay. */
export function showRequest(run: RecordedRun, message: Pick<RecordedMessage, 'method' | 'args'>): string {
  const args = run.spelled(message.args);
  if (typeof args !== 'object' || args === null) return nameOf(message);
  const fields = Object.entries(args).map(
    ([name, value]) =>
      `${name}: ${Array.isArray(value) && value.length > 0 ? `[… ${value.length}]` : shorten(value, 24)}`,
  );
  return `${nameOf(message)} {${cutMiddle(fields.join(', '), 130)}}`;
}

/** The event that ends the leadership which a node has in a step. */
export function deposalAfter(run: RecordedRun, { node, event }: RecordedStep): number | undefined {
  if (!run.statusAt(node, event).role?.isLeader) return undefined;
  return run.changesOf(node).find(({ at, role }) => at > event && role?.isLeader === false)?.at;
}

export function describeDeposal(run: RecordedRun, step: RecordedStep): string {
  const event = deposalAfter(run, step);
  return event === undefined ? '' : `, although it steps down at ${timeOf(run, event)}`;
}

/** The last RPC of a series of whose end the sender has learned, or else its last one. */
export function lastEnded({ messages, last }: Series): RecordedMessage {
  return messages.findLast(({ returned, failed }) => (returned ?? failed) !== undefined) ?? last;
}

/** The sender's side of a series: the step in which it learned of the last end. */
export function reactionTo(run: RecordedRun, series: Series): Criterion[] {
  const { returned, failed } = lastEnded(series);
  const step = run.step(returned ?? failed);
  return step === undefined ? [] : [{ event: step.event, isUnchecked: true }];
}

/** The receiver's side of a series, if the receiver has had a say in it. */
export function receiverOf(run: RecordedRun, { end, messages, last }: Series): Wait[] {
  const message = end === 'unanswered' ? messages[0]! : last;
  const step = run.step(message.replied ?? message.arrived);
  if (step === undefined || end === 'lost' || end === 'redirected' || end === 'unheard') return [];
  const request = showRequest(run, message);
  if (end === 'unanswered') {
    const text = `has not replied to ${request} since ${timeOf(run, step.event)}${describeDeposal(run, step)}`;
    return [{ node: step.node, text, criteria: [{ event: step.event, isBlocked: true }] }];
  }
  const text = `${end === 'refused' ? 'rejects' : 'answers the request'} ${request}`;
  const refusal: Criterion = { event: step.event, effect: 'reply', ...(errorOf(run, last) && { field: 'err' }) };
  // A handler that gives up on a timer has waited for something else.
  const taken = end === 'refused' && step.told === 'timer' ? run.step(message.arrived) : undefined;
  const criteria: Criterion[] = taken ? [{ event: taken.event, isBlocked: true }, refusal] : [refusal];
  return [{ node: step.node, text, criteria, answers: message, isRefusal: end === 'refused' }];
}
