import { expect, test } from 'vitest';
import { mayBeGuessed } from '../../../src/failures/excerpts/may-be-guessed.ts';
import { sourcesOf } from './sources-of.ts';

const SOURCE = `package kv
func (kv *KV) apply(op Op) {
	kv.answer(op)
	kv.seq = op.Seq
}`;
const applies = [{ index: 1 }];
const { trace } = sourcesOf(
  SOURCE,
  [
    [1, [3], { applies }],
    [1, [3, 4], { applies }],
    [1, [3]],
  ],
  'kv.go',
);
const [usual, unusual] = trace.executionsIn(trace.run.step(2));
const [inHandler] = trace.executionsIn(trace.run.step(3));

const WRONG = { kind: 'wrong-value' };
const MALFORMED = { ...WRONG, observation: { kind: 'malformed-result' } };
const ASSERTION = { ...WRONG, cause: 'assertion', scenario: { file: 'lab.ts', line: 1 } };
const NOTICED = { role: 'consequence' };

test.each([
  ['a line that applies every entry', false, usual, WRONG, NOTICED],
  ['the same line in a wrong step', true, usual, WRONG, { role: 'mistake' }],
  ['a line that no earlier entry has needed', true, unusual, WRONG, NOTICED],
  ['a line that answers without the log', true, inHandler, WRONG, NOTICED],
  ['the last operation before a size is measured', false, unusual, { kind: 'cost' }, undefined],
  ['the write that makes a table grow', true, usual, { kind: 'cost' }, { role: 'before', isCause: true }],
  ['the way of a malformed result', false, inHandler, MALFORMED, NOTICED],
  ['the last result before an assertion', false, inHandler, ASSERTION, NOTICED],
])('%s may be guessed: %s', (_, isGuessed, execution, question, step) => {
  expect(mayBeGuessed(trace, execution, question, step)).toBe(isGuessed);
});
