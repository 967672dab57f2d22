import { expect, test } from 'vitest';
import { parse, withTree } from '../../../src/failures/source/parse.ts';

test('parsing gives up on a file that is full of unclosed comments', () => {
  const text = `package raft\nfunc First() {}\n${'/* '.repeat(2_000)}\nfunc Last() {}\n`;
  expect(withTree('_notes.go', text, (root) => root.endIndex)).toBeLessThan(text.length);
  expect(parse('_notes.go', text).funcs.map(({ name }) => name)).toContain('First');
});

test('a long file is parsed whole', () => {
  const text = `package raft\n${'/* é */ func Get() string { return "🙂" }\n'.repeat(2_000)}`;
  expect(withTree('raft.go', text, (root) => [root.hasError, root.text])).toEqual([false, text]);
});
