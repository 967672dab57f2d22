import { expect, test } from 'vitest';
import { verified } from '../../../src/testkit/lab-test/worded.ts';

const FAILURE = {
  property: 'start',
  message: 'as seen',
  event: 1,
  atMs: 1,
  observation: { kind: 'wrong-start', node: 'server 0', result: '1' },
};

test.each([
  ['1', 'as seen'],
  ['2', 'the check of “start” has failed'],
  ['no JSON', 'as seen'],
])('if the record has the result %s, a view says: %s', (result, message) => {
  const step = { event: 1, atMs: 1, node: 0, call: { method: 'start', args: 0 }, returns: [{ calledAt: 1, value: 1 }] };
  const nodes = [{ name: 'server 0' }];
  const record = { nodes, steps: [step], texts: ['[]', result], messages: [], faults: [], stops: [] };
  expect(verified(FAILURE, record).message).toBe(message);
});
