import { known } from '../../base/assert.ts';
import { groupsOf, uniqueBy } from '../../base/group-by.ts';
import type { Bounds } from '../../runner/execution/work.ts';
import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import { logIsTrimmed } from '../../testkit/contract/replicated.ts';
import { signatureOf } from '../../testkit/lab-test/signature.ts';
import { endOf, pointsNowhere, type RunFailure, raceIn, stuckIn, thrownIn } from '../../testkit/lab-test/test-run.ts';
import { logCompaction } from '../../testkit/raft/contract.ts';
import {
  boundsFor,
  courseRunOf,
  type Depth,
  type Failed,
  isOfSpeed,
  isTraceable,
  lastEventFor,
  mapFailures,
  type RunToExplain,
} from '../explain/record-for.ts';
import type { Explainer } from './explainer.ts';

/** The events of all runs that one command repeats for their causes. They take a few seconds. */
const EVENTS_MAX = 100_000;
/** Statements and variables make a run several times slower, so at most this many of these events have them. */
const STEPS_MAX = 30_000;
/** For headings, a failure that looks like an explained one is repeated for at most this many events in all. */
const ALIKE_STEPS_MAX = 15_000;
/** A hand-out's own test also counts the timers and system calls of its tester as events. */
const MACHINE_EVENTS_PER_STEP = 3;
/** A run whose messages are larger together is not recorded. */
const BYTES_MAX = 100_000_000;
/** Other costs add up over a run, but a log that is too large has a step that did not trim it. */
const OF_LOG_SIZE = [logCompaction.name, logIsTrimmed.name];
/** So has the waste that one statement causes, such as a task that is given twice. A mere warning of it is not worth another run. */
const OF_ONE_DECISION: readonly RunFailure['observed'][] = [
  'needless-moves',
  'serial-tasks',
  'map-count',
  'task-repeated',
  'server-grows',
];

export interface CauseOptions {
  /** Gets an error of `labs` itself in a repetition. The verdict stands without that explanation. */
  onError?: (error: unknown) => undefined;
  /** For a report that shows most failures only by their headings: the results that it shows in full. */
  inFull?: ReadonlySet<FinishedRun>;
}

/**
 * Gives failures and findings their root causes, and the hints that follow from their explanations. For these, each test's shortest run
 * with each kind of failure is repeated. If that would take long, each kind of failure has its turn before any has a second one.
 */
export async function addCauses(
  results: readonly FinishedRun[],
  explainer: Explainer,
  { onError = () => undefined, inFull }: CauseOptions = {},
): Promise<FinishedRun[]> {
  const hiding = uniqueBy(
    results.filter(({ run }) => run.courseRun !== undefined),
    ({ plannedRun }) => plannedRun.test.id,
  );
  const candidates = worthRepeating([...hiding.flatMap(courseRunOf), ...results]);
  const chosen = inFull === undefined ? forAll(candidates) : forHeadings(candidates, [...inFull]);
  const explained = new Map<RunFailure, RunFailure>();
  const due = groupsOf(chosen, ([failed]) => (failed.recordedAs ?? failed).failure).values();
  const explainDue = async () => {
    for (const alike of due) {
      const [[first, depth]] = alike;
      const cause = await explainer.causeOf(first.recordedAs ?? first, depth).catch(onError);
      if (cause === undefined) continue;
      for (const [failed] of alike) {
        const { failure } = failed;
        explained.set(failure, { ...failure, ...cause, hint: takesHint(failed) ? cause.hint : failure.hint });
      }
    }
  };
  // A worker records the next run while this thread analyses the last one. A handout's test needs this thread to watch it.
  const overlaps = chosen.every(([{ plannedRun }]) => !plannedRun.test.original);
  await Promise.all([explainDue(), overlaps && explainDue()]);
  const others = [
    ...results.flatMap(({ run }) => [run.failure ?? [], run.findings ?? []].flat()),
    ...hiding.flatMap(({ run }) => run.courseRun?.failure ?? []),
  ].filter((each) => !explained.has(each));
  const ownCauses = await explainer.ownCauses(others);
  for (const [at, each] of others.entries())
    explained.set(each, { ...each, rootCause: known(ownCauses[at], 'cause of a failure') });
  const withCause = (each: RunFailure) => known(explained.get(each), 'explained failure');
  return results.map((result) => {
    const hidden = hiding.includes(result) && result.run.courseRun?.failure;
    const run = { ...mapFailures(result.run, withCause), ...(hidden && { courseFailure: withCause(hidden) }) };
    return { ...result, run };
  });
}

/** The events that an explanation has to record, each weighed by its cost. */
export function costOf(failed: RunToExplain): number {
  return (lastEventFor(failed) ?? failed.run.events) / (failed.plannedRun.test.original ? MACHINE_EVENTS_PER_STEP : 1);
}

function forAll(candidates: readonly Failed[]): [Failed, Depth][] {
  let events = 0;
  return candidates.flatMap((failed): [Failed, Depth][] => {
    const [before, after] = [events, events + costOf(failed)];
    if (after > EVENTS_MAX) return failed === candidates[0] && isTraceable(failed) ? [[failed, 'steps']] : [];
    events = after;
    return [[failed, before === 0 || after <= STEPS_MAX ? 'steps' : 'events']];
  });
}

/**
 * Each kind of failure is explained once. Two failures of a kind may still have different causes, so the shortest of the others
 * follow. Crashes at one line are one error anyway, and a race has its heading without an explanation.
 */
function forHeadings(candidates: readonly Failed[], inFull: readonly FinishedRun[]): [Failed, Depth][] {
  const unknown = candidates.filter(({ failure }) => !raceIn(failure));
  const kinds = uniqueBy(unknown, ({ failure }) => signatureOf(failure));
  const others = unknown.filter((each) => !kinds.includes(each) && thrownIn(each.failure) === undefined);
  let events = 0;
  const affordable = [...kinds, ...others.sort((a, b) => costOf(a) - costOf(b))].filter((failed) => {
    const fits = events + costOf(failed) <= (kinds.includes(failed) ? STEPS_MAX : ALIKE_STEPS_MAX);
    if (fits) events += costOf(failed);
    return fits;
  });
  const shown = worthRepeating([...inFull.flatMap(courseRunOf), ...inFull]).filter(
    // A native run finds its own window, and has its own limit.
    (each) => costOf(each) <= EVENTS_MAX || isTraceable(each),
  );
  return [...affordable, ...shown].map((failed) => [failed, 'steps']);
}

/** Finds the cause of a failure. Without a depth, it does not repeat the run. */
export type Analyse = (failed: Failed, depth?: Depth) => Promise<RunFailure['rootCause']>;

/** The cause of one run's failure. A long run is not repeated, and has only the lines of its own stack. */
export async function causeForClass(
  { plannedRun, run }: FinishedRun,
  analyse: Analyse,
): Promise<RunFailure['rootCause']> {
  const { failure } = run;
  if (failure === null) return undefined;
  const failed = { plannedRun, run, failure };
  const isRepeated = mayHaveExplanation(failed) && costOf(failed) <= ALIKE_STEPS_MAX;
  return (isRepeated && (await analyse(failed, 'steps'))) || analyse(failed);
}

/** How a run is repeated for its log. Of the runs that pass, only a handout's own test needs that, for its servers and faults. */
export function repetitionForLog({
  plannedRun,
  run,
}: FinishedRun): { subject: RunToExplain; bounds: Bounds } | undefined {
  const [failure = null, { original }] = [endOf(run), plannedRun.test];
  if (run.realClock !== undefined) return undefined;
  if (run.events > EVENTS_MAX || !(failure ? mayHaveExplanation({ plannedRun, run, failure }) : original))
    return undefined;
  const subject = { plannedRun, run, failure };
  const lastEvent = failure?.kind === 'liveness' ? undefined : lastEventFor(subject);
  return { subject, bounds: boundsFor(subject, { lastEvent, mayEndEarly: false }) };
}

/** In the order of their turns: failures before findings, and new kinds before known ones. */
function worthRepeating(results: readonly FinishedRun[]): Failed[] {
  // A failure that the course's tester sees, too, is the one that a report shows of its test.
  const failures = results
    .flatMap((result) => (result.run.failure === null ? [] : { ...result, failure: result.run.failure }))
    .sort((a, b) => Number(isOfCourse(b)) - Number(isOfCourse(a)))
    .filter(mayHaveExplanation);
  const firsts = uniqueBy(
    groupsOf(failures, (each) => `${each.plannedRun.test.id} ${isOfCourse(each)}`).flatMap((ofTest) =>
      ofTest.toSorted((a, b) => a.run.events - b.run.events),
    ),
    ({ plannedRun: { test, seed, variation }, failure }) =>
      `${test.id} ${test.kind === 'search' ? seed : `${variation?.checks} ${signatureOf(failure)}`}`,
  );
  const kinds = uniqueBy(firsts, ({ failure }) => signatureOf(failure));
  const findings = results.flatMap((result) => (result.run.findings ?? []).map((failure) => ({ ...result, failure })));
  const shown = uniqueBy(findings, ({ failure }) => failure.key);
  const needExplanation = [...firsts, ...shown.filter(mayHaveExplanation)].filter(({ failure }) => !raceIn(failure));
  // A race has both its lines, and is repeated only for what it has printed.
  return [
    ...new Set([...kinds.slice(0, 1), ...kinds.filter((each) => needExplanation.includes(each)), ...needExplanation]),
  ];
}

/** The tests of standalone programs follow the messages themselves, and have better hints than an explanation. */
function takesHint({ plannedRun, run, failure }: Failed): boolean {
  return failure === endOf(run) && !plannedRun.test.entry.standalone;
}

function isOfCourse({ plannedRun, run }: FinishedRun): boolean {
  return !plannedRun.test.isExtra && plannedRun.variation?.strategy === undefined && run.courseStatus !== 'passed';
}

/** Does `labs test` repeat a run to explain its failure? */
export function mayHaveExplanation({ run: { status, digest, bytes, realClock, events }, failure }: Failed): boolean {
  if (digest === '' || realClock !== undefined || bytes > BYTES_MAX || pointsNowhere(failure)) return false;
  // Code that has reached a limit of the machine would take as long again. Its failure has a hint of its own.
  const wasCutOff = events === 0 && failure.event > 0;
  if (wasCutOff || status === 'livelock' || failure.cause === 'cpu-limit' || stuckIn(failure)?.loop === 'endless')
    return false;
  return (
    (failure.cause !== 'ignored-value' && (failure.kind === 'vacuous' || OF_LOG_SIZE.includes(failure.property))) ||
    failure.cause === 'repeats' ||
    failure.cause === 'assertion' ||
    isOfSpeed(failure) ||
    (status !== 'passed' && OF_ONE_DECISION.includes(failure.observed)) ||
    ['safety', 'liveness', 'crash'].includes(failure.kind)
  );
}
