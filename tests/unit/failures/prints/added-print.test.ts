import { expect, test } from 'vitest';
import { known } from '../../../../src/base/assert.ts';
import { decidingOperands, leavesOf } from '../../../../src/failures/prints/deciding-operands.ts';
import { parsePrint } from '../../../../src/failures/prints/probe-plan.ts';
import { parse } from '../../../../src/failures/source/parse.ts';

test.each([
  ['raft.go:272 prev, f(a, b), "x, y"', 'raft.go', ['prev', 'f(a, b)', '"x, y"']],
  ['my labs/raft.ts:272 this.#log, [1, 2]', 'my labs/raft.ts', ['this.#log', '[1, 2]']],
  ['C:\\src\\raft.go:272:2: log[1:2]', 'C:\\src\\raft.go', ['log[1:2]']],
  ['raft.go:272', 'raft.go', []],
])('the print %s is split at its outer commas', (text, file, expressions) => {
  expect(parsePrint(text)).toEqual({ file, line: 272, expressions });
});

test.each(['a := 1', 'a // b', 'a) + f(b', '"a'])('%s is no expression of Go', (list) => {
  expect(() => parsePrint(`raft.go:1 ${list}`)).toThrow('expected expressions in Go');
});

test.each([
  [{ a: true, c: true }, 'false: c'],
  [{ a: false, b: false }, 'false: a,b'],
  [{ a: false, b: true, c: false }, 'true: b,c'],
  [{ a: true }, undefined],
])('with %j, (a || b) && !c is %s', (values: Record<string, boolean>, expected) => {
  const condition = known(parse('a.ts', 'if ((a || b) && !c);').funcs[0]?.stmts[0]?.condition, 'condition');
  const evaluated = leavesOf(condition).filter(({ text }) => text in values);
  const decision = decidingOperands(condition, new Map(evaluated.map((each) => [each, values[each.text] === true])));
  expect(decision && `${decision.holds}: ${decision.operands.map(({ text }) => text)}`).toBe(expected);
});
