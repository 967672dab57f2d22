import { expect, test } from 'vitest';
import { compare } from '../../scripts/rewrites/compare.mjs';

const OUTCOMES = { '-': 'passes', A: 'breaks A', B: 'breaks B', '?': 'has no verdict' };

/** Each word is the mark of a seed, and the last one repeats: the outcomes of two tests, and the number of errors. */
const marker = (text: string) => async (seed: number) => {
  const words = text.split(' ');
  const [own, other, errors] = words[Math.min(seed, words.length - 1)];
  const tests = Object.entries({ own, other }).map(([name, letter]) => ({ name, outcome: OUTCOMES[letter] }));
  return { tests, errors: Number(errors) };
};

test.each([
  ['A-1', 'A-1', [], 0],
  ['A-1', 'B-1', ['own breaks A; after the rewrite, own breaks B'], 0],
  ['A-1', '--0', ['own breaks A; after the rewrite, own passes', 'the bug costs no point in own'], 0],
  ['A-1', 'A?1', ['other passes; after the rewrite, other has no verdict'], 0],
  ['AA1', 'AA2', ['the report has 1 error; after the rewrite, the report has 2 errors'], 0],
  ['--0', '--0', ['the bug costs no point in own'], 0],
  ['--0 A-1', '--0 A-1', [], 0],
  ['A-1 B-1', 'B-1 A-1', [], 1],
  ['A-1 B-1', 'B-1', ['own breaks A; after the rewrite, own breaks B'], 0],
  ['A-1', '--0 A-1', ['own breaks A; after the rewrite, own passes'], 0],
])('the marks %s, and %s after a rewrite, give the findings %j', async (before, after, expected, byChance) => {
  const { findings, notes } = await compare({ original: marker(before), rewritten: marker(after) }, 0);
  expect([findings, notes.length]).toEqual([expected, byChance]);
});
