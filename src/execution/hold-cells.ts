import type { LabTest } from '../testkit/lab-test/lab-test.ts';
import type { Cell } from './plan.ts';

/**
 * Adds the runs with holds of goroutines to a plan. They follow the other runs of their test, and take the next seeds.
 *
 * @param usualSeeds the number of seeds of a test in a default run. With more seeds there are more runs with holds.
 */
export function withHoldCells(cells: readonly Cell[], usualSeeds: (test: LabTest) => number): Cell[] {
  let seeds = 0;
  return cells.flatMap((cell, place) => {
    const { test, seed } = cell;
    seeds = cells[place - 1]?.test === test ? seeds + 1 : 1;
    if (cells[place + 1]?.test === test) return [cell];
    const length = Math.ceil(((test.holdRuns ?? 0) * seeds) / usualSeeds(test));
    const variation = { strategy: { name: 'holds', salt: 1 } } as const;
    return [cell, ...Array.from({ length }, (_, i) => ({ test, seed: seed + 1 + i, variation }))];
  });
}
