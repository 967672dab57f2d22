import { expect, test } from 'vitest';
import { SubmissionLog } from '../../../../src/labs/rsm/cluster.ts';
import { verdict } from '../../testkit/raft/raft-events.ts';

/** Requests to add one, one after the other, with the sums that they returned; undefined: it failed. */
function oneAfterTheOther(...sums: readonly (number | undefined)[]): unknown {
  const log = new SubmissionLog();
  for (const sum of sums) {
    const called = log.onSubmit();
    if (sum !== undefined) log.onSum(called, sum);
  }
  return verdict(() => log.check());
}

test('a request that failed may have been carried out, or not', () => {
  expect(oneAfterTheOther(1, undefined, 3)).toBe('legal');
  expect(oneAfterTheOther(1, undefined, 2)).toBe('legal');
});

test('requests that are at work together may have their sums in any order', () => {
  const log = new SubmissionLog();
  const [first, second] = [log.onSubmit(), log.onSubmit()];
  log.onSum(first, 2);
  log.onSum(second, 1);
  expect(verdict(() => log.check())).toBe('legal');
});

test('sums that no order of the requests explains are told apart', () => {
  expect(oneAfterTheOther(1, 1)).toMatchObject({
    message: 'two requests to increment the counter returned the same value',
  });
  expect(oneAfterTheOther(1, undefined, 3, 2)).toMatchObject({ message: 'a sum lacks an acknowledged request' });
  expect(oneAfterTheOther(1, 3)).toMatchObject({ message: 'an increment returned a sum above the number of requests' });
});
