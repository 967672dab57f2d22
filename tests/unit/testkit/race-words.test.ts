import { expect, test } from 'vitest';
import { describeAccess } from '../../../src/testkit/lab-test/data-races.ts';
import { raceAdvice } from '../../../src/testkit/lab-test/race-advice.ts';

test('the words for a race with an RPC also fit MapReduce, which has no labrpc', () => {
  const read = { way: 'rpc', isWrite: false, frames: [] };
  const write = { way: 'plain', isWrite: true, frames: [], lock: { name: 'c.mu' } };
  expect(describeAccess(read, 'c.tasks[1]')).toBe('reads c.tasks[1] through an RPC without a lock');
  expect(raceAdvice([read, write])).toMatch(/^an RPC reads its arguments/);
});
