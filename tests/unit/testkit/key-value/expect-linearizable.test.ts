import { expect, test } from 'vitest';
import { KvHistory } from '../../../../src/checker/kv-history.ts';
import { expectLinearizable } from '../../../../src/testkit/key-value/expect-linearizable.ts';
import { verdict } from '../raft/raft-events.ts';

/** A history written as steps: `put x`, `append x`, `get x`. Each is done before the next one begins. */
function oneAfterTheOther(...steps: string[]): unknown {
  const history = new KvHistory();
  for (const [at, step] of steps.entries()) {
    const [op, value = ''] = step.split(' ') as ['get' | 'put' | 'append', string];
    const call = history.call(`clerk ${at}`, op === 'get' ? { op, key: 'k' } : { op, key: 'k', value }, at);
    history.return(call, op === 'get' ? value : undefined, at + 0.5);
  }
  return verdict(() => expectLinearizable(history.operations()));
}

test('a history that one copy of the store could have made is fine', () => {
  expect(oneAfterTheOther('get', 'append a;', 'append b;', 'get a;b;', 'put c;', 'get c;')).toBe('legal');
});

test('an append that shows twice is told as such, with the operations that matter', () => {
  expect(oneAfterTheOther('append a;', 'append b;', 'get a;b;b;', 'get a;b;b;')).toMatchInlineSnapshot(`
    {
      "actual": "append("k", "b;") by clerk 1 [1, 1.5] took effect more than once: get("k") → "a;b;b;" by clerk 2 [2, 2.5] shows it again
    clerk 0: append("k", "a;"), called at 0 ms, returned at 0.5 ms
    clerk 1: append("k", "b;"), called at 1 ms, returned at 1.5 ms
    clerk 2: get("k") → "a;b;b;", called at 2 ms, returned at 2.5 ms",
      "expected": "each appended string appears in the value exactly once",
      "message": "an append took effect twice",
      "property": "exactly once",
    }
  `);
});

test('what a later get shows again was not lost: the get between was stale', () => {
  expect(oneAfterTheOther('append a;', 'append b;', 'get a;', 'get a;b;')).toMatchObject({
    property: 'no stale reads',
    message: 'a get returned a stale value',
  });
  expect(oneAfterTheOther('put a;', 'put b;', 'get a;', 'get b;')).toMatchObject({ property: 'no stale reads' });
  expect(oneAfterTheOther('append a;', 'get a;', 'get', 'get a;')).toMatchObject({ property: 'no stale reads' });
});

test('what no later get shows any more was lost', () => {
  expect(oneAfterTheOther('append a;', 'append b;', 'get a;', 'get a;')).toMatchObject({
    property: 'acknowledged writes last',
    message: 'an acknowledged write is missing',
  });
  expect(oneAfterTheOther('put a;', 'put b;', 'get a;', 'get a;')).toMatchObject({
    property: 'acknowledged writes last',
  });
  expect(oneAfterTheOther('append a;', 'get a;', 'get', 'get')).toMatchObject({ property: 'acknowledged writes last' });
});

test('gets behind the next put say nothing about what was there before', () => {
  expect(oneAfterTheOther('append a;', 'append b;', 'get a;', 'put c;', 'get c;')).toMatchObject({
    property: 'acknowledged writes last',
  });
});

test('gets that disagree: what the first one showed is gone, or comes back', () => {
  const before = ['append a;', 'append b;', 'get a;b;', 'append c;'];
  expect(oneAfterTheOther(...before, 'get a;c;')).toMatchObject({ property: 'acknowledged writes last' });
  expect(oneAfterTheOther(...before, 'get a;c;', 'get a;b;c;')).toMatchObject({ property: 'linearizability' });
});

test('a value that nobody wrote is not called stale', () => {
  expect(oneAfterTheOther('put a;', 'get z;')).toMatchObject({ property: 'whole values' });
});

test.each([
  ['put a;, append b;, get a;b;, get b;', 'an acknowledged write is missing'],
  ['put a;, append b;, get b;', 'an acknowledged write is missing'],
  ['append a;, append b;, get b;', 'an acknowledged write is missing'],
  ['append a;, append b;, get a;', 'a get missed an acknowledged write'],
  ['append a;, append b;, append, get a;', 'a get missed an acknowledged write'],
  ['append a;, get a;, put b;, get b;a;', 'an append took effect twice'],
  ['put p;, append a;, put r;, get p;, get r;', 'a get returned a stale value'],
  ['put p;, put q;, put r;, get p;, get r;', 'a get returned a stale value'],
  ['put p;, put q;, put, get p;, get', 'a get returned a stale value'],
  ['put p;, put q;, get p;, get p;, put q;, get q;', 'an acknowledged write is missing'],
  ['append a;, append b;, get b;, get b;a;', 'a get missed an acknowledged write'],
  ['append a;, append b;, get b;, get a;b;', 'a get missed an acknowledged write'],
  ['put, append a;, get a;a;', 'an append took effect twice'],
  ['append a;, append b;, get a;b;, get b;a;', 'the history of the clients’ operations is not linearizable'],
  ['append a, append b, get abb', 'an append took effect twice'],
  ['append a, append a, get aaa', 'an append took effect twice'],
  ['append a, append a, get a', 'a get returned a stale value'],
  ['append a, append b, append ab, get abba', 'the history of the clients’ operations is not linearizable'],
  ['append a;, put b;, append c;, get b;c;a;', 'an append took effect twice, or only after it had returned'],
  ['put a;, get z;', 'a get returned a value that was never written'],
  ['append a, append a, get ab', 'a get returned a value that was never written'],
])('the heading claims only what the history shows: %s', (steps, message) => {
  expect(oneAfterTheOther(...steps.split(', '))).toMatchObject({ message });
});

test('gets that share no append are not said to disagree on an order', () => {
  expect(oneAfterTheOther('append a;', 'get a;', 'append b;', 'get b;')).toMatchObject({
    actual: expect.stringMatching(/^two gets disagree on which write came first: /m),
  });
});

test('a long value that was cut is shown beside the written one, around their first difference', () => {
  const found = oneAfterTheOther(`put ${'x'.repeat(5_000)}`, `get ${'x'.repeat(100)}`);
  expect(found).toMatchObject({
    actual: expect.stringContaining(
      `the value "…${'x'.repeat(13)}" (100 characters) differs at offset 100 from "…${'x'.repeat(40)}…" (5,000 characters)`,
    ),
  });
});
