import * as fc from 'fast-check';
import { test } from 'vitest';

const SEED = 6824;

/** A test of a property with random values. On failure, fast-check prints the seed and the path. */
export function checkProperty<Args>(title: string, property: fc.Property<Args>, numRuns = 200): void {
  test(`${title} (seed ${SEED})`, async () => {
    await fc.assert(property, { seed: SEED, numRuns });
  });
}
