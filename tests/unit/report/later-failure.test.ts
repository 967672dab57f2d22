import { expect, test } from 'vitest';
import { briefly } from '../../../src/verdict/own-question.ts';

test('a later failure has the message of the rule that counts', () => {
  const rule = 'raft.followers-catch-up';
  const actual = 'two servers lead\nwithout the unusual faults, the test fails too: server 1 does not catch up';
  expect(briefly({ rule, message: 'no leader was elected', actual, conditions: 'a clock runs slow' })).toEqual({
    rule,
    message: 'server 1 does not catch up',
  });
});
