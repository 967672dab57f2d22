import { expect, test } from 'vitest';
import { codeText } from '../../../src/report/quoted-code.ts';

const rows = [3, 5, 8, 13].map((event) => ({ event, who: 'server 0', text: 'changes its state' }));
const table = { title: 'The latest changes', position: 0, rows };
const story = { excerpts: [], table: { ...table, isStory: true as const } };

test('a story that has too little room keeps its end', () => {
  expect(codeText(story, 80, 4)).toMatchInlineSnapshot(`
    "The latest changes:
      ...
      #8  server 0  changes its state
      #13 server 0  changes its state"
  `);
});

test('a story that just fits has no mark of an omission', () => {
  expect(
    codeText(story, 80, 5)
      .split('\n')
      .map((line) => line.trim().split(' ')[0]),
  ).toEqual(['The', '#3', '#5', '#8', '#13']);
});

test('any other table is shown whole or not at all', () => {
  expect(codeText({ excerpts: [], table }, 80, 4)).toBe('');
});
