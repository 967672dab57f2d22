import { expect, test } from 'vitest';
import { expectVersionsLinearizable } from '../../../src/testkit/key-value/versioned/expect-linearizable.ts';

test.each([
  ['put', { input: { op: 'put', key: 'k', value: 'x', version: 1 }, output: 'OK' }],
  ['get', { input: { op: 'get', key: 'k' }, output: { value: 'x', version: 1 } }],
] as const)('a %s that shows a version which nobody has created is called by its name', (name, operation) => {
  const history = [{ clientId: 'clerk 0', callAt: 0, returnAt: 1, ...operation }];
  expect(() => expectVersionsLinearizable(history)).toThrow(new RegExp(`^a ${name} `));
});

test.each([
  ['finds the old value, too', { returnAt: 7, output: { value: 'a', version: 1 } }, 'an acknowledged put is missing'],
  ['finds the new value', { returnAt: 7, output: { value: 'b', version: 2 } }, 'a get returned a stale value'],
  ['never returns', {}, 'a get returned a stale value'],
])('after a get of an old value, the next get %s', (_, end, message) => {
  const get = { op: 'get', key: 'k' };
  const history = [
    { callAt: 0, returnAt: 1, input: { op: 'put', key: 'k', value: 'a', version: 0 }, output: 'OK' },
    { callAt: 2, returnAt: 3, input: { op: 'put', key: 'k', value: 'b', version: 1 }, output: 'OK' },
    { callAt: 4, returnAt: 5, input: get, output: { value: 'a', version: 1 } },
    { callAt: 6, input: get, ...end },
  ].map((operation) => ({ clientId: 'clerk 0', ...operation }));
  expect(() => expectVersionsLinearizable(history)).toThrow(message);
});

test('of a put that returned ErrMaybe and a get that contradicts it, neither is called right or wrong', () => {
  const node = { id: 0, spec: { name: 'clerk 0' } };
  const history = [
    { callAt: 0, returnAt: 1, input: { op: 'put', key: 'k', value: 'a', version: 0 }, output: 'OK' },
    { callAt: 2, returnAt: 3, input: { op: 'put', key: 'k', value: 'b', version: 1 }, output: 'ErrMaybe' },
    { callAt: 4, returnAt: 5, input: { op: 'get', key: 'k' }, output: { value: 'a', version: 1 } },
  ].map((each) => ({ clientId: 'clerk 0', metadata: { returned: { event: each.returnAt, node } }, ...each }));
  const evidence = [3, 5].map((event) => expect.objectContaining({ event, role: 'consequence' }));
  const usualCauses = expect.stringMatching(/a server answers from outdated state.*; the clerk returns ErrMaybe/);
  expect(() => expectVersionsLinearizable(history)).toThrow(
    expect.objectContaining({ details: expect.objectContaining({ evidence, usualCauses }) }),
  );
});

test.each([
  ['is cut short', [['long', 0, 'OK']], ['lo', 1], 'a get returned a value that no put has written'],
  [
    'is cut short after ErrMaybe',
    [['long', 0, 'ErrMaybe']],
    ['lo', 1],
    'a get returned a value that no put has written',
  ],
  [
    'belongs to an older version',
    [
      ['a', 0, 'OK'],
      ['b', 1, 'OK'],
    ],
    ['a', 2],
    'a get returned a value with the wrong version',
  ],
  [
    'is that of a rival for the version',
    [
      ['a', 0, 'OK'],
      ['b', 0, 'ErrMaybe'],
    ],
    ['b', 1],
    'one version of a key has two different values',
  ],
])('the heading says what was observed if a value %s', (_, puts, [value, version], message) => {
  const history = [
    ...puts.map(([value, version, output]) => ({ input: { op: 'put', key: 'k', value, version }, output })),
    { input: { op: 'get', key: 'k' }, output: { value, version } },
  ].map((operation, at) => ({ clientId: 'clerk 0', callAt: 2 * at, returnAt: 2 * at + 1, ...operation }));
  expect(() => expectVersionsLinearizable(history)).toThrow(message);
});
