import { NO_DATA_RACE } from '../../testkit/lab-test/data-races.ts';
import { wasStopped } from '../../testkit/lab-test/only-repeats.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { changed, PLAIN_FAILURES, type PlannedRun, type RunResult, statusWithoutRaces } from './run-result.ts';
import { judgeRun, type PlayRun } from './run-rulings.ts';

/** Adds the verdict of the course's tester to a judged run, where that may be another one. */
export async function withCourseStatus(plannedRun: PlannedRun, run: RunResult, playRun: PlayRun): Promise<RunResult> {
  const { failure } = run;
  // The tests of a lecturer's lab have no checks but the course's.
  if ((plannedRun.test.original ?? plannedRun.test.scenario) !== undefined) return run;
  if (failure === null || plannedRun.test.isExtra || plannedRun.variation?.strategy !== undefined) return run;
  if (wasStopped(run)) return { ...run, courseStatus: 'skipped' };
  // A race fails only a run that has passed otherwise, and the course grades without -race.
  if (failure.property === NO_DATA_RACE || failure.isInEnding || failure.kind === 'vacuous')
    return { ...run, courseStatus: 'passed' };
  if (!failure.isBeyondCourse) return run;
  const asInCourse = changed(plannedRun, { checks: 'course' });
  const ofCourse = await judgeRun(asInCourse, await playRun(asInCourse), playRun);
  const courseStatus = statusWithoutRaces(ofCourse);
  const isOtherFailure = PLAIN_FAILURES.includes(courseStatus) && !followsFrom(ofCourse.failure, failure);
  return { ...run, courseStatus, ...(isOtherFailure && { courseRun: ofCourse }) };
}

/** In any lab, a hang after a crash may only follow from it, so it is not reported as a second failure. */
function followsFrom(later: RunFailure | null, first: RunFailure): boolean {
  return first.kind === 'crash' && later?.kind === 'liveness';
}
