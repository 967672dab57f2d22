import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { KeyEvent, Touch } from '../obligations/key-event.ts';
import { stepsOf } from '../obligations/obligation.ts';
import { field, showValue } from '../record/describe-step.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import { attemptsOf, groupName, type Request, showRequest } from '../record/requests.ts';
import { attemptAt, showReply, type TaskAttempt, taskAttemptsOf } from '../record/task-attempts.ts';
import { storedConfiguration, type Trail } from './trail.ts';

/** A request that takes longer to arrive is called late. */
const LATE_MS = 100;

/** The steps of a trail that are worth telling beside its key events, the most telling first. */
export function touchesOf(trail: Trail, keyEvents: readonly KeyEvent[]): Touch[] {
  const touches = trail.isJob ? touchesInJob(trail, keyEvents) : ofKey(trail, keyEvents);
  return [...groupBy(touches, ({ event }) => event).values()].map(
    (same) => same.find(({ text }) => text !== undefined) ?? same[0]!,
  );
}

function ofKey(trail: Trail, keyEvents: readonly KeyEvent[]): Touch[] {
  const { run, operation, answer, requests, entries, holdings, failure } = trail;
  const wrong = keyEvents.find(({ role }) => role === 'mistake');
  const last = failure.kind === 'liveness' ? failure.event : (answer?.replied ?? failure.event);
  const until = (wrong && keyEvents.find((each) => each.isCause || each === wrong)?.event) ?? last;
  const since = keyEvents.find(({ role }) => role === 'before')?.event ?? 0;
  const isRefused = ({ err, replied }: Request) => replied === undefined || err === 'ErrWrongLeader';
  const moves = requests.filter((request) => !run.isClient(request.from) && (request.replied ?? request.sent) <= until);
  const handled = moves.filter((move) => !isRefused(move));
  const all =
    (attemptsOf(run).find(({ end }) => end === until) ?? operation)?.requests ??
    moves.slice(moves.findLastIndex((move) => !isRefused(move)) + 1);
  // Of an operation that has ended, the requests that a follower has turned away say nothing.
  const own = all.filter(({ err }) => failure.kind === 'liveness' || err !== 'ErrWrongLeader');
  const server = (run.isClient(wrong?.node ?? -1) ? undefined : wrong?.node) ?? answer?.to ?? -1;
  const held = holdings.filter(({ step }) => step.node === server && step.event <= until).map(({ step }) => step);
  const writes = held.length > 0 ? held : entries.filter(({ event }) => event <= until);
  const earlier = attemptsOf(run).filter(({ end }) => keyEvents.some(({ event }) => event === end));
  const restore = stepsOf(run, server, 0, until).findLast(({ isRestart, installs }) => isRestart || installs);
  const elected = run.record.steps.findLast(
    ({ node, event, role }) => role?.isLeader && event <= until && groupName(run, node) === groupName(run, server),
  );
  const [tried, changed] = [fatesOf(run, own), fatesOf(run, handled)];
  const told = fatesOf(
    run,
    requests.filter(({ replied, err }) => err === 'OK' && writes.some(({ event }) => event === replied)),
  );
  const withWords = ({ event }: Touch) => told.find((touch) => touch.event === event) ?? { event };
  return [
    ...tried.slice(-1),
    ...writes.slice(-1).map(withWords),
    ...earlier.flatMap(({ requests }) => fatesOf(run, requests.filter(({ err }) => err === 'OK').slice(-1))),
    ...changed.slice(-3).reverse(),
    ...fatesOf(run, [storedConfiguration(trail, until) ?? []].flat()),
    ...tried.slice(-3, -1).reverse(),
    ...[restore, elected].flatMap((step) => (step !== undefined && step.event > since ? { event: step.event } : [])),
    ...writes.slice(-3, -1).reverse().map(withWords),
    ...changed
      .slice(-6, -3)
      .filter(({ event }) => event > since)
      .reverse(),
  ];
}

/** One touch for all requests that have fared alike, at the last of them. */
export function fatesOf(run: RecordedRun, requests: readonly Request[]): Required<Touch>[] {
  const alike = groupBy(requests, ({ to, args, value, lost }) => `${to} ${args} ${value} ${lost?.what}`);
  const touches = [...alike.values()].map((same) => {
    const { event, text } = fateOf(run, known(same.at(-1), 'request'));
    const since = showNumber(run.step(same[0]!.sent)?.atMs ?? 0);
    return { event, text: same.length === 1 ? text : `${text} (${showNumber(same.length)} times since ${since} ms)` };
  });
  return touches.sort((a, b) => a.event - b.event);
}

export function fateOf(run: RecordedRun, request: Request): Required<Touch> {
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
function touchesInJob({ run, holdings, failure, attempt }: Trail, keyEvents: readonly KeyEvent[]): Touch[] {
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
    return [{ event: last.event, text: `${hasEnded ? 'ends' : 'is still busy'} without having reported its task` }];
  };
  const givingOf = ({ given, node }: TaskAttempt): Touch => {
    const times = attempts.length > 2 && given === attempt.given ? ` (${attempts.length} times in all)` : '';
    return { event: given.replied ?? 0, text: `gives ${run.name(node)} ${showReply(run, given)}${times}` };
  };
  const until = failure.kind === 'liveness' ? failure.event : (attempt.given.replied ?? 0);
  const writers = holdings.filter(({ step }) => step.event <= until && step.told !== 'boot');
  return [
    givingOf(attempt),
    ...(failure.kind === 'liveness' ? endOf(attempt) : []),
    ...(first === attempt ? [] : endOf(first)),
    ...writers
      .slice(-2)
      .reverse()
      .map(({ step }) => ({ event: step.event })),
    ...(first === attempt ? [] : [givingOf(first)]),
  ];
}
