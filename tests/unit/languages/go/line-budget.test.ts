import { expect, test } from 'vitest';
import { LineBudget } from '../../../../src/languages/go/wasm/variables/line-budget.ts';

test('long steps exhaust the budget, and the first lines of each step stay free', () => {
  const budget = new LineBudget('original');
  const followedOf = (lines: number) => {
    budget.nextStep();
    let followed = 0;
    while (followed < lines && budget.spend()) followed++;
    return [followed, budget.isExhausted];
  };
  expect([600_300, 600_300, 600_300].map(followedOf)).toEqual([
    [600_300, false],
    [400_300, true],
    [300, true],
  ]);
});
