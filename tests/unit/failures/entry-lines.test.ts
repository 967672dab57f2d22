import { expect, test } from 'vitest';
import { ranForEntry } from '../../../src/failures/excerpts/entry-lines.ts';
import { sourcesOf } from './sources-of.ts';

const SOURCE = `package kv
func (kv *KV) applier() {
	for {
		msg := <-kv.applyCh
		op := msg.Command.(Op)
		kv.put(op)
		kv.append(op)
	}
}`;

const [PUT, APPEND] = [
  [5, 6],
  [5, 7],
];
const handed = (...indices) => ({ applies: indices.map((index) => ({ index, command: 0 })) });

test.each([
  ['the only entry of its step', [[APPEND, handed(2)]], APPEND],
  ['the second entry of its step', [[[...PUT, ...APPEND, ...PUT], handed(1, 2, 3)]], APPEND],
  ['an entry that the service takes in a later step', [[[], handed(1)], [PUT, handed(2)], [APPEND]], APPEND],
  ['an entry that the service has not taken', [[PUT, handed(1, 2)]], undefined],
  ['an entry of a service that reads more commands than it is handed', [[[...PUT, ...APPEND], handed(2)]], undefined],
])('the lines of %s', (_, steps, lines) => {
  const { trace } = sourcesOf(
    SOURCE,
    [[[]], ...steps].map((step) => [1, ...step]),
    'kv.go',
  );
  const step = trace.run.record.steps.find(({ applies }) => applies?.some(({ index }) => index === 2));
  expect(ranForEntry(trace, { step, index: 2 })?.map(({ stmt }) => stmt.line)).toEqual(lines);
});
