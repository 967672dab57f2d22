import { expect, test } from 'vitest';
import { suggest } from '../../../src/base/suggest.ts';

test.for([
  { word: 'erly', known: ['late', 'early'], hint: "did you mean 'early'? known: late, early" },
  { word: 'x', known: ['late', 'early'], hint: 'known: late, early' },
  { word: 'x', known: ['late', 'early', 'late'], hint: 'known: late, early' },
])('the hint for $word among $known', ({ word, known, hint }) => {
  expect(suggest(word, known)).toBe(hint);
});
