import { expect, test } from 'vitest';
import { joined } from '../../../src/failures/excerpts/excerpts-of.ts';
import { subjectOf } from '../../../src/failures/excerpts/passage.ts';
import { valuesOfLine } from '../../../src/failures/excerpts/values-of-line.ts';
import { describeValue } from '../../../src/testkit/lab-test/excerpt.ts';
import { sourcesOf } from './sources-of.ts';

const SOURCE = `package kv
func (kv *KV) apply(ops []Op) {
	for _, op := range ops {
		kv.seq = op.Seq
		kv.heard = time.Now()
		kv.log = kv.log[:3]
		kv.log = append(kv.log, op)
	}
}`;

const runOf = (...steps) =>
  sourcesOf(
    SOURCE,
    steps.map((step) => [1, ...step]),
    'kv.go',
  );
const executionsOf = (trace, line) =>
  trace.run.record.steps.flatMap((step) => trace.executionsIn(step)).filter(({ stmt }) => stmt.line === line);

test.each([
  ['the same round', 0, true],
  ['the next round', 1, false],
  ['another call', 2, false],
])('a line that joins an excerpt from %s (execution %i) keeps its values: %s', (_, at, keepsValues) => {
  const { trace } = runOf([[3, 4, 5, 3, 4, 5]], [[3, 4, 5]]);
  const [main, other] = [executionsOf(trace, 4)[0], executionsOf(trace, 5)[at]];
  const passages = [main, other].map((each) => ({ subjects: [subjectOf(each)] }));
  const [{ subjects }] = joined(passages, { full: { code: trace.code } }, trace);
  expect(subjects.map(({ execution }) => execution !== undefined)).toEqual([true, keepsValues]);
});

test.each([
  ['zero time', 'changes from zero time to 7 ms'],
  ['at 5 ms', 'changes from 5 ms to 7 ms'],
])('a time that was %s %s', (before, expected) => {
  const { trace } = runOf(
    [[], { changes: [[['.kv'], { kind: 'struct', keys: ['heard'], items: [before] }, -1]] }],
    [[3, 4, 5], { changes: [[['.kv', '.heard'], 'at 7 ms', 4]] }],
  );
  const [execution] = executionsOf(trace, 5);
  const values = valuesOfLine({ isSubject: true }, { execution, isExact: true }, { trace, valuesAt: () => [] });
  expect(values.map(describeValue)).toEqual([`kv.heard ${expected}`]);
});

test('the length of a list that has shrunk is not shown as its value', () => {
  const log = { kind: 'list', keys: [], items: ['1', '2', '3', '4', '5', '6'] };
  const { trace } = runOf(
    [[], { changes: [[['.kv'], { kind: 'struct', keys: ['log'], items: [log] }, -1]] }],
    [[3, 4, 5, 6, 7], { changes: [[['.kv', '.log', '[4]'], null, 6]] }],
  );
  const [execution] = executionsOf(trace, 7);
  const values = valuesOfLine({ isSubject: true }, { execution, isExact: true }, { trace, valuesAt: () => [] });
  expect(values.map(describeValue)).toEqual(['kv.log becomes a list of length 4']);
});
