import type { Variation } from '../harness/variation.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { isSearch } from '../testkit/lab-test/lab-test.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import { changed, isVaried, type PlannedRun } from './planned-run.ts';
import { isFailure, type OwnFailure, PLAIN_FAILURES, type RunResult, statusWithoutRaces } from './run-result.ts';
import type { PlayRun } from './run-rulings.ts';

/** Adds the verdict of the course's tester to a judged run, where that may be another one. */
export async function withCourseStatus(plannedRun: PlannedRun, run: RunResult, playRun: PlayRun): Promise<RunResult> {
  const { failure } = run;
  if (plannedRun.test.original !== undefined) return run;
  if (failure === null || plannedRun.test.isExtra || plannedRun.variation?.strategy !== undefined) return run;
  if (wasStopped(run)) return { ...run, courseStatus: 'skipped' };
  // A race fails only a run that has passed otherwise, and the course grades without -race.
  if (failure.property === NO_DATA_RACE || failure.isInEnding || failure.kind === 'vacuous')
    return { ...run, courseStatus: 'passed' };
  if (!failure.isBeyondCourse) return run;
  const ofCourse = await playRun(changed(plannedRun, { checks: 'course' }));
  const courseStatus = statusWithoutRaces(ofCourse);
  const isOtherFailure = PLAIN_FAILURES.includes(courseStatus) && !followsFrom(ofCourse.failure, failure);
  return { ...run, courseStatus, ...(isOtherFailure && { courseRun: ofCourse }) };
}

/** More broken rules than these are no single flaw. */
const NOTED_MAX = 4;

/**
 * Finds out whether a run that has not passed answers its test's own question. For one of the course's tests, that is the
 * course's verdict. A stricter test is repeated, and then only notes the shared rule that it has broken.
 *
 * @param judged has the course's verdict already.
 * @param judgeRepeat makes a run, and judges it.
 */
export async function withOwnAnswer(
  plannedRun: PlannedRun,
  judged: RunResult,
  judgeRepeat: PlayRun,
): Promise<RunResult> {
  const { test } = plannedRun;
  const { failure, courseStatus, courseRun } = judged;
  if (failure === null || test.original || test.scenario || isSearch(test) || isVaried(plannedRun)) return judged;
  if (!test.isExtra) {
    if (courseStatus === 'passed') return { ...judged, sharedRules: failure.rule ? [failure.rule] : [] };
    return courseRun?.failure ? { ...judged, ownFailure: briefly(courseRun.failure) } : judged;
  }
  const broken: string[] = [];
  let change: Variation = {};
  let run = judged;
  while (run.failure !== null) {
    const { rule, shared, property } = run.failure;
    const isRace = property === NO_DATA_RACE;
    const isOwn = !isRace && (shared === undefined || (shared === 'check' && rule === test.property.id));
    const isRepeated = shared === 'check' ? change.noted?.includes(rule ?? '') : change.skipsFinalPhase && !isRace;
    if (!rule || isOwn || isRepeated || broken.length === NOTED_MAX || !PLAIN_FAILURES.includes(run.status))
      return run === judged || !isFailure(run) || followsFrom(run.failure, failure)
        ? judged
        : { ...judged, ownFailure: briefly(run.failure) };
    broken.push(rule);
    // Both come after the question, unless short runs follow.
    if (isRace || (shared === 'final phase' && test.shortRuns === undefined)) break;
    change = {
      ...change,
      ...(shared === 'check' ? { noted: [...(change.noted ?? []), rule] } : { skipsFinalPhase: true }),
    };
    run = await judgeRepeat({ ...changed(plannedRun, change), stopsRepeats: false });
  }
  return { ...judged, sharedRules: [...new Set(broken)] };
}

/** In any lab, a hang after a crash may only follow from it, so it is not reported as a second failure. */
function followsFrom(later: RunFailure | null, first: RunFailure): boolean {
  return first.kind === 'crash' && later?.kind === 'liveness';
}

function briefly({ rule, message, faults, conditions }: RunFailure): OwnFailure {
  return { rule, message, ...(faults && { faults }), ...(conditions && { conditions }) };
}
