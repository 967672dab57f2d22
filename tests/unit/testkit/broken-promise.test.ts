import { expect, test } from 'vitest';
import { brokenPromise } from '../../../src/testkit/raft/lemmas/safety/dropped-entries.ts';

/** The leader of term 2 has the entries of term 1 up to index 13. That of term 3 is unknown. */
const model = { termAt: (leader, index) => (leader === 3 ? Number.NaN : leader === 2 && index > 13 ? 2 : 1) };
const accepted = (...pairs) => pairs.map(([term, lastIndex]) => ({ term, lastIndex }));

test.each([
  ['acknowledged entries', accepted([1, 12], [1, 15], [1, 13]), 1, 15],
  ['only entries that it has not acknowledged', accepted([1, 11]), 1, undefined],
  ['entries that conflict with the leader’s', accepted([1, 15]), 2, undefined],
  ['entries of which the leader has some', accepted([1, 13], [1, 15]), 2, 13],
  ['entries that a later leader may have replaced', accepted([1, 15], [2, 10]), 2, undefined],
  ['entries that the leader may lack', accepted([1, 15]), 3, undefined],
])('a snapshot up to index 11 that removes %s', (_, calls, term, lost) => {
  expect(brokenPromise(model, calls, { term, from: 15, to: 11 })?.lastIndex).toBe(lost);
});
