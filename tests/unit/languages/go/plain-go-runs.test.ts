import { expect, test } from 'vitest';
import { isStarved } from '../../../../src/languages/go/go-test/core-waits.ts';
import { PackageBudget } from '../../../../src/languages/go/go-test/package-budget.ts';
import { companionsOf } from '../../../../src/runner/verdict/companions.ts';

const ORIGINAL = { id: 'kv/TestPut', package: 'kv', name: 'TestPut', digest: '', machine: 'native' } as const;

test('each test gets the whole budget until one hangs', () => {
  const budget = new PackageBudget({ names: ['TestPut'], budgetMs: 20_000 });
  const limits = [15_000, 15_000, 20_000].map((ms) => {
    budget.spend(ms, true);
    return budget.limitMs(true);
  });
  expect(limits).toEqual([20_000, 20_000, 5_000]);
});

test.each([
  ['all along', true, [50, 50, 50]],
  ['just before its failure', true, [0, 0, 0, 0, 0, 0, 70, 70]],
  ['long before its failure', false, [70, 70, 0, 0, 0, 0, 0, 0]],
  ['once', false, [0, 90]],
  ['a little', false, [20, 20, 20, 20, 20, 20]],
])('a test that waits for a core %s is starved: %s', (_, expected, waits) => {
  expect(isStarved(waits.map((waitMs) => ({ spanMs: 100, waitMs })))).toBe(expected);
});

test('no hidden test runs in the process that gives a public test its result', () => {
  const open = { ...ORIGINAL, hasRealClock: true } as const;
  const hidden = { ...open, name: 'TestSecret', isHidden: true } as const;
  const chosen = [hidden, open, { ...open, package: 'raft', name: 'TestVote' }, { ...ORIGINAL, name: 'TestGet' }];
  expect(companionsOf(open, chosen).names).toEqual(['TestPut']);
  expect(companionsOf(hidden, chosen).names).toEqual(['TestSecret', 'TestPut']);
});
