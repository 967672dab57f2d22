import { expect, test } from 'vitest';
import { inSourceOrder } from '../../../src/failures/own-code/in-source-order.ts';
import { parse } from '../../../src/failures/source/parse.ts';
import { OUTCOME } from '../../../src/harness/nodes/variables/line-log.ts';

/** Lines count from the first one of the body. */
function ordered(body: string, lines: number[]): number[] {
  const { stmts } = parse('a.go', `package a; func f() { ${body}\n}`).funcs[1];
  const statements = new Map(lines.map((line) => [line, { line, function: 0 }]));
  const recorded = lines.map((line) => ({ statement: statements.get(line), outcome: OUTCOME.none, turn: 0, gaps: 0 }));
  const stmtOf = ({ line }) => stmts.find((each) => each.line <= line && line <= each.lastLine);
  return inSourceOrder(recorded, { stmtOf }).map(({ statement }) => statement.line);
}

test.each([
  ['a literal', 'return &T{\nA: a,\nB: b(),\n}', [3, 1, 2, 3], [1, 2, 3]],
  ['two conditions', 'n := a\nif b < n { n = b }\nif n > c { c = n }', [1, 3, 2], [1, 2, 3]],
  ['each round of a loop', 'a = 0\nfor a < 2 {\na++\nb++\n}', [1, 2, 4, 3, 2, 4, 3], [1, 2, 3, 4, 2, 3, 4]],
])('the lines of %s are in the order of the source', (_, body, recorded, expected) => {
  expect(ordered(body, recorded)).toEqual(expected);
});

test.each([
  ['a bare for', 'a = 0\nfor {\na++\nb++\n}', [1, 3, 4, 3, 4]],
  ['a deferred call', 'lock()\ndefer unlock()\na++', [1, 2, 3, 2]],
  ['a second call', 'a++\nb++', [1, 2, 1, 2]],
  ['a recursion', 'a++\nif a < 2 { f() }\nb++\nc++', [1, 2, 1, 2, 3, 4, 3, 4]],
  ['a goto', 'a = 0\nagain:\na++\ngoto again', [1, 3, 4, 3, 4]],
])('%s may go backwards', (_, body, recorded) => {
  expect(ordered(body, recorded)).toEqual(recorded);
});
