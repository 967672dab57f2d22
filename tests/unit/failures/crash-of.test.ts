import { expect, test } from 'vitest';
import { crashOf } from '../../../src/failures/excerpts/crash-of.ts';
import { entryOf } from '../../../src/harness/nodes/variables/line-log.ts';
import { sourcesOf } from './sources-of.ts';

const SOURCE = `package raft
func (rf *Raft) replicate(peer int) {
	prev := rf.next[peer] - 1
	term := rf.log[prev].Term
}`;
const THREE_CALLS = [3, 4, 3, 4, 3, 4];

test.each([
  ['a panic is in the last call', { goroutines: [1] }, undefined, 2, true],
  ['a rejection is in the call that has thrown', {}, { sites: [3], entries: 4 }, 1, true],
  ['the first call may throw, too', {}, { sites: [3], entries: 2 }, 0, true],
  ['a rejection after the record’s end is in any call', {}, { sites: [3], entries: 9 }, 2, false],
  ['a rejection that no function has thrown is in any call', {}, { sites: [3] }, 2, false],
])('%s', (_, facts, rejection, call, isExact) => {
  const { trace } = sourcesOf(SOURCE, [[1, THREE_CALLS, { goroutines: undefined, ...facts }]]);
  const paths = [THREE_CALLS.map((line) => entryOf(line - 1)).join(' ')];
  Object.assign(trace.run.record.code, { paths, promises: { rejection } });
  const all = trace.executionsIn(trace.run.step(1)).filter(({ stmt }) => stmt.line === 4);
  expect(crashOf(trace, all.at(-1), 1)).toEqual({ execution: all[call], isExact });
});
