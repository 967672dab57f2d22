import type { LabTest } from '../../../testkit/lab-test/lab-test.ts';
import type { Original } from '../../../testkit/lab-test/original.ts';
import type { PlannedRun } from '../../verdict/run-result.ts';

/** The runs with holds of a handout's test, as far as the budget allows. With chosen seeds, it has one for each. */
const ORIGINAL_RUNS = 6;
/** The seeds after a handout's test are kept for those that the scheduler adds. Its runs with holds come after them. */
export const ADDED_COURSE_SEEDS_MAX = 3;

/**
 * Adds the runs with holds of goroutines to a plan. They follow the other runs of their test, and take the next seeds.
 *
 * @param usualSeeds the number of seeds of a test in a default run. With more seeds there are more runs with holds.
 */
export function withHoldRuns(plannedRuns: readonly PlannedRun[], usualSeeds: (test: LabTest) => number): PlannedRun[] {
  let seeds = 0;
  return plannedRuns.flatMap((plannedRun, place) => {
    const { test, seed } = plannedRun;
    seeds = plannedRuns[place - 1]?.test === test ? seeds + 1 : 1;
    if (plannedRuns[place + 1]?.test === test) return [plannedRun];
    const length = test.original
      ? runsOfOriginal(test.original, seeds)
      : Math.ceil(((test.holdRuns ?? 0) * seeds) / usualSeeds(test));
    const first = seed + 1 + (test.original && seeds === 1 ? ADDED_COURSE_SEEDS_MAX : 0);
    const variation = { strategy: { name: 'holds', salt: 1 } } as const;
    return [plannedRun, ...Array.from({ length }, (_, i) => ({ test, seed: first + i, variation }))];
  });
}

function runsOfOriginal({ machine, hasRealClock, isHidden }: Original, seeds: number): number {
  if (machine !== 'native' || hasRealClock || isHidden) return 0;
  return seeds === 1 ? ORIGINAL_RUNS : seeds;
}
