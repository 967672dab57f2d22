import { groupsOf } from '../base/group-by.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { PlannedRun } from './plan.ts';
import { isFailure, type RunResult } from './run-result.ts';

/** The seeds of one of the handout's own tests on the native machine, if the budget allows. */
export const NATIVE_SEEDS = 4;
/** The events of a part's spare runs. They take about two seconds. */
const PART_EVENTS = 250_000;

/**
 * The spare runs of the handout's own tests that the budget buys. Each is taken to cost as much as the first run of its test, so
 * the choice depends on no clock. Tests take turns, the cheapest first. Where a test has failed, only the failing tests get more
 * runs: the part's verdict is known, and these tell how often it comes.
 *
 * @param firsts the ends of the first runs.
 */
export function affordableRuns(
  spare: readonly PlannedRun[],
  firsts: readonly { plannedRun: PlannedRun; run: RunResult }[],
): PlannedRun[] {
  return groupsOf(firsts, ({ plannedRun }) => partOf(plannedRun.test.id)).flatMap((own) => {
    const failed = own.filter(({ run }) => isFailure(run));
    // A run without events was not built, has reached a limit of the machine, or has waited for the real clock.
    const candidates = (failed.length > 0 ? failed : own)
      .filter(({ run }) => run.events > 0)
      .flatMap(({ plannedRun: first, run: { events } }) =>
        spare.filter(({ test }) => test === first.test).map((plannedRun) => ({ plannedRun, events })),
      )
      .sort((a, b) => a.plannedRun.seed - b.plannedRun.seed || a.events - b.events);
    let eventsLeft = PART_EVENTS;
    return candidates.flatMap(({ plannedRun, events }) => {
      if (events > eventsLeft) return [];
      eventsLeft -= events;
      return plannedRun;
    });
  });
}
