import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import { changed, type PlannedRun } from './planned-run.ts';
import { PLAIN_FAILURES, type RunResult, statusWithoutRaces } from './run-result.ts';
import type { PlayRun } from './run-rulings.ts';

/** Adds the verdict of the course's tester to a judged run, where that may be another one. It decides no points. */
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
  return { ...run, courseStatus, ...(PLAIN_FAILURES.includes(courseStatus) && { courseRun: ofCourse }) };
}
