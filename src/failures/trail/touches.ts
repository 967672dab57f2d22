import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { KeyEvent, Touch } from '../obligations/key-event.ts';
import { field, showValue } from '../record/describe-step.ts';
import { type Attempts, type Request, showRequest } from '../record/requests.ts';
import { attemptAt, showReply, type TaskAttempt, taskAttemptsOf } from '../record/task-attempts.ts';
import type { HistoryRow } from './history.ts';
import type { Trail } from './trail.ts';

/** A request that takes longer to arrive is called late. */
const LATE_MS = 100;

/** The steps of a trail that are worth telling beside its key events, the most telling first. */
export function touchesOf(trail: Trail, keyEvents: readonly KeyEvent[]): Touch[] {
  const touches = trail.isJob ? touchesInJob(trail, keyEvents) : ofKey(trail);
  return [...groupBy(touches, ({ event }) => event).values()].map(
    (same) => same.find(({ text }) => text !== undefined) ?? same[0]!,
  );
}

/** The last requests of the operation that failed, and the last moves of its shard. The history has the writes. */
function ofKey({ run, operation, answer, requests, failure }: Trail): Touch[] {
  const until = failure.kind === 'liveness' ? failure.event : (answer?.replied ?? failure.event);
  const isHandled = ({ err, replied }: Request) => replied !== undefined && err !== 'ErrWrongLeader';
  const moves = requests.filter(({ from, sent, replied = sent }) => !run.isClient(from) && replied <= until);
  const all = operation?.requests ?? moves.slice(moves.findLastIndex(isHandled) + 1);
  // Of an operation that has ended, the requests that a follower has turned away say nothing.
  const own = all.filter(({ err }) => failure.kind === 'liveness' || err !== 'ErrWrongLeader');
  const [tried = [], moved = []] = [own, moves.filter(isHandled)].map((each) => fatesOf(run, each).reverse());
  return [...tried.slice(0, 1), ...moved.slice(0, 3), ...tried.slice(1, 3)];
}

/** The requests of an operation as rows of a history, without those that a follower has turned away. */
export function copiesOf(run: RecordedRun, { requests, node }: Attempts): HistoryRow[] {
  const heard = requests.filter(({ err }) => err !== 'ErrWrongLeader');
  return fatesOf(run, heard).map((each) => ({ ...each, nodes: [run.step(each.event)?.node ?? node] }));
}

/** One touch for all requests that have fared alike, at the last of them. */
function fatesOf(run: RecordedRun, requests: readonly Request[]): Required<Touch>[] {
  const alike = groupBy(requests, ({ to, args, value, lost }) => `${to} ${args} ${value} ${lost?.what}`);
  const touches = [...alike.values()].map((same) => {
    const { event, text } = fateOf(run, known(same.at(-1), 'request'));
    const since = showNumber(run.step(same[0]!.sent)?.atMs ?? 0);
    return { event, text: same.length === 1 ? text : `${text} (${showNumber(same.length)} times since ${since} ms)` };
  });
  return touches.sort((a, b) => a.event - b.event);
}

function fateOf(run: RecordedRun, request: Request): Required<Touch> {
  const { from, to, sent, arrived, replied, value, lost, isCopy } = request;
  const what = showRequest(run, request);
  if (arrived === undefined) {
    const why = lost === undefined ? '' : lost.why === 'chance' ? ', and it is lost' : `, which is ${lost.why}`;
    return { event: sent, text: `sends ${what} to ${run.name(to)}${why}` };
  }
  const delayMs = Math.round((run.step(arrived)?.atMs ?? 0) - (run.step(sent)?.atMs ?? 0));
  const late = delayMs > LATE_MS ? `, sent ${showNumber(delayMs)} ms earlier` : '';
  const asked = `${isCopy ? 'a duplicate of ' : ''}${what} from ${run.name(from)}${late}`;
  if (replied === undefined) return { event: arrived, text: `gets ${asked}, and does not reply` };
  const version = field(run.value(value), 'version');
  const result = `${showValue(run.value(value))}${version ? ` (version ${version})` : ''}`;
  return { event: replied, text: `replies ${result} to ${asked}${lost === undefined ? '' : '; the reply is lost'}` };
}

/** The steps that hand out and end the task of a job's key events. */
function touchesInJob({ run, failure, attempt }: Trail, keyEvents: readonly KeyEvent[]): Touch[] {
  const causes = keyEvents.filter(({ role, isCause }) => role === 'mistake' || isCause);
  // The task of a worker's step says enough about it.
  if (causes.length > 0)
    return causes.flatMap(({ event }) => {
      const { given, node = -1 } = attemptAt(run, event) ?? {};
      return given?.replied === undefined
        ? []
        : { event: given.replied, text: `gives ${run.name(node)} ${showReply(run, given)}` };
    });
  if (attempt === undefined) return [];
  const attempts = taskAttemptsOf(run).filter(({ task }) => task === attempt.task);
  const first = attempts.at(-2) ?? attempt;
  const endOf = ({ report, steps, node }: TaskAttempt): Touch[] => {
    const last = known(steps.at(-1), 'step of an attempt');
    if (report?.arrived !== undefined) return [{ event: report.arrived }];
    if (report !== undefined) return [{ event: report.sent, text: `calls ${report.method}, and the call is lost` }];
    const hasEnded = run.record.stops.some((stop) => stop.node === node && stop.event >= last.event);
    return [
      { event: last.event, text: hasEnded ? 'ends without having reported its task' : 'has not reported its task' },
    ];
  };
  const givingOf = ({ given, node }: TaskAttempt): Touch => {
    const times = attempts.length > 2 && given === attempt.given ? ` (${attempts.length} times in all)` : '';
    return { event: given.replied ?? 0, text: `gives ${run.name(node)} ${showReply(run, given)}${times}` };
  };
  return [
    givingOf(attempt),
    ...(failure.kind === 'liveness' ? endOf(attempt) : []),
    ...(first === attempt ? [] : endOf(first)),
    ...(first === attempt ? [] : [givingOf(first)]),
  ];
}
