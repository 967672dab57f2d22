import type { LabTest } from '../labs/lab-test/lab-test.ts';
import type { Cell } from './plan.ts';

/** In Go, one of so many seeds holds goroutines. */
const HOLDS_EVERY = 3;

/** The run of a part's search with a seed. */
export function searchCell(test: LabTest, seed: number, isGo: boolean): Cell {
  return isGo && seed % HOLDS_EVERY === 0
    ? { test, seed, variation: { strategy: { name: 'holds', salt: 1 } } }
    : { test, seed };
}
