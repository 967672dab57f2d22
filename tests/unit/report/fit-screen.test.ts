import { expect, test } from 'vitest';
import { fitScreen } from '../../../src/base/fit-screen.ts';

const heading = { head: '', text: 'heading', rank: 'rest' };
const PARAGRAPHS = [
  heading,
  { head: '  ', text: 'early', rank: 'change', under: heading },
  { head: '  ', text: 'late', rank: 'change', under: heading },
  { head: '', text: 'word '.repeat(12).trim(), rank: 'verdict', rowsMax: 1 },
];

test.each([
  [2, ['word word word word …']],
  [3, ['heading', '  late', 'word word word word …']],
  [6, ['heading', '  early', '  late', ...Array(3).fill('word word word word')]],
])('%i rows go to the verdict first, then to the latest rows with their heading', (rows, lines) => {
  expect(fitScreen(PARAGRAPHS, { rows, columns: 23 })).toEqual(lines);
});
