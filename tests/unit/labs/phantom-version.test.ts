import { expect, test } from 'vitest';
import { expectVersionsLinearizable } from '../../../src/testkit/key-value/versioned/expect-linearizable.ts';

test.each([
  ['put', { input: { op: 'put', key: 'k', value: 'x', version: 1 }, output: 'OK' }],
  ['get', { input: { op: 'get', key: 'k' }, output: { value: 'x', version: 1 } }],
] as const)('a %s that shows a version which nobody has created is called by its name', (name, operation) => {
  const history = [{ clientId: 'clerk 0', callAt: 0, returnAt: 1, ...operation }];
  expect(() => expectVersionsLinearizable(history)).toThrow(new RegExp(`^a ${name} `));
});
