import { expect, it } from 'vitest';
import { failureAge } from '../../../../src/round/base/compare-failures.ts';

it.each([
  [5, 5, 0, 5, 'new'],
  [1, 1, 0, 1, 'rare'],
  [1, 5, 0, 100, 'rare'],
  [2, 5, 0, 40, 'rare'],
  [2, 5, 0, 100, 'new'],
  [1, 5, 2, 40, 'old'],
  [6, 6, 6, 6, 'old'],
  [6, 6, 1, 15, 'new'],
  [5_000, 10_000, 4_990, 10_000, 'old'],
  [1, 1, 0, 0, 'unknown'],
])('%i failures in %i runs, against %i in %i on the base, are %s', (failed, runs, baseFailed, baseRuns, age) => {
  expect(failureAge({ failed, runs }, { failed: baseFailed, runs: baseRuns })).toBe(age);
});
