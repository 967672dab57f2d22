import { expect, it } from 'vitest';
import { chanceText } from '../../../../src/report/base-sections.ts';
import { failureAge } from '../../../../src/round/base/compare-failures.ts';

it.each([
  [5, 5, 0, 5, 'new'],
  [4, 4, 0, 4, 'rare'],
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

it.each([
  [4, 4, 4, '1.5'],
  [1, 1, 1, '50'],
  [1, 1, 98, '1.1'],
])(
  '%i failures in %i runs, against none in %i on the base, have a chance of %s per cent',
  (failed, runs, baseRuns, chance) => {
    expect(chanceText({ change: { failed, runs }, base: { failed: 0, runs: baseRuns } })).toBe(
      `if the base failed as often, such counts would have a chance of ${chance} %; a failure is called new at 1 % or less`,
    );
  },
);
