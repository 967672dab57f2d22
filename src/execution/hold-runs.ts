import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import type { PlannedRun } from './plan.ts';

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
    const length = Math.ceil(((test.holdRuns ?? 0) * seeds) / usualSeeds(test));
    const variation = { strategy: { name: 'holds', salt: 1 } } as const;
    return [plannedRun, ...Array.from({ length }, (_, i) => ({ test, seed: seed + 1 + i, variation }))];
  });
}
