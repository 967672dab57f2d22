import { expect, test } from 'vitest';
import {
  checkOperations,
  explain,
  type Operation,
  type VersionedKvInput,
  type VersionedKvOutput,
  versionedKvModel,
} from '../src/index.ts';

type VersionedOperation = Operation<VersionedKvInput, VersionedKvOutput>;

let clients = 0;
const put = (value: string, version: number, output: VersionedKvOutput, callAt: number, returnAt = callAt + 1) =>
  operation({ op: 'put', key: 'k', value, version }, output, callAt, returnAt);
const get = (value: string, version: number, callAt: number, returnAt = callAt + 1) =>
  operation({ op: 'get', key: 'k' }, { value, version }, callAt, returnAt);

function operation(input: VersionedKvInput, output: VersionedKvOutput, callAt: number, returnAt: number) {
  return { clientId: ++clients, input, output, callAt, returnAt };
}

const history = () => [put('a', 0, 'OK', 0), put('b', 1, 'OK', 2), put('c', 2, 'OK', 4)];

/** The reason of each illegal history, as a student reads it. */
function reasons(...histories: readonly (() => VersionedOperation[])[]): string {
  return histories
    .map((makeHistory) => {
      clients = 0;
      const operations = makeHistory();
      return explain(versionedKvModel, operations, checkOperations(versionedKvModel, operations)).split('\n')[0];
    })
    .join('\n');
}

test.each([
  ['x'.repeat(100), 'after 100 equal characters, the first goes on with "xxxxxxxxxxxxxxxxxxxx", and the second ends'],
  [
    `${'x'.repeat(50)}y${'x'.repeat(149)}`,
    'after 50 equal characters, the first goes on with "xxxxxxxxxxxxxxxxxxxx", and the second goes on with "yxx',
  ],
])('two long values that look the same when shortened are shown from their first difference', (read, words) => {
  expect(reasons(() => [put('x'.repeat(200), 0, 'OK', 0), get(read, 1, 2)])).toContain(words);
});

test('old values', () => {
  expect(
    reasons(
      () => [...history(), get('b', 2, 6)],
      () => [...history().slice(0, 2), put('c', 2, 'ErrMaybe', 4, 20), get('c', 3, 6), get('b', 2, 8)],
    ),
  ).toMatchInlineSnapshot(`
    "not linearizable (stale-read): get("k") → "b" in version 2 by client 4 [6, 7] returned an old value: put("k", "c", 2) → OK by client 3 [4, 5] had replaced it before that get was called
    not linearizable (order-read): get("k") → "b" in version 2 by client 6 [8, 9] returned an old value: get("k") → "c" in version 3 by client 5 [6, 7] had shown a newer one before that get was called"
  `);
});

test('a get or a put that finds no key is not said to return an old value', () => {
  const missing = reasons(
    () => [...history(), get('', 0, 6)],
    () => [...history(), put('d', 3, 'ErrNoKey', 6)],
  );
  expect(missing.match(/found no key: put/g)).toHaveLength(2);
});

test('versions that cannot be', () => {
  expect(
    reasons(
      () => [...history(), get('c', 4, 6)],
      () => [get('a', 1, 0), put('a', 0, 'OK', 2)],
      () => [...history(), put('d', 2, 'OK', 6)],
      () => [put('a', 0, 'OK', 0), put('b', 1, 'ErrMaybe', 0), get('c', 2, 2)],
    ),
  ).toMatchInlineSnapshot(`
    "not linearizable (phantom): get("k") → "c" in version 4 by client 4 [6, 7] returned a value that nobody had written as version 4
    not linearizable (future-read): get("k") → "a" in version 1 by client 1 [0, 1] shows what put("k", "a", 0) → OK by client 2 [2, 3] wrote, but had returned before that was called
    not linearizable (same-version): put("k", "c", 2) → OK by client 3 [4, 5] and put("k", "d", 2) → OK by client 4 [6, 7] both replaced version 2: only one can have found it
    not linearizable (phantom): get("k") → "c" in version 2 by client 3 [2, 3] returned a value that nobody had written as version 2"
  `);
});

test('puts that were refused, or had no effect', () => {
  expect(
    reasons(
      // A retry finds the version of its own first request: nobody knows that, so the answer is ErrMaybe.
      () => [put('a', 0, 'ErrVersion', 0, 3), get('a', 1, 4)],
      () => [...history(), put('d', 3, 'ErrVersion', 6), get('c', 3, 8)],
      () => [put('a', 1, 'ErrVersion', 0)],
      () => [put('a', 0, 'ErrNoKey', 0)],
      () => [...history(), put('d', 3, 'ErrMaybe', 6), get('c', 3, 8)],
    ),
  ).toMatchInlineSnapshot(`
    "not linearizable (hidden-write): put("k", "a", 0) → ErrVersion by client 1 [0, 3] was refused, but took effect: get("k") → "a" in version 1 by client 2 [4, 5] shows that
    not linearizable (wrong-refusal): put("k", "d", 3) → ErrVersion by client 4 [6, 7] was refused, although its version was the right one all the while, as put("k", "c", 2) → OK by client 3 [4, 5] shows
    not linearizable (wrong-refusal): put("k", "a", 1) → ErrVersion by client 1 [0, 1] was refused for its version, although there was no such key
    not linearizable (wrong-refusal): put("k", "a", 0) → ErrNoKey by client 1 [0, 1] was refused for lack of the key that it was to make
    not linearizable (enclosed): put("k", "d", 3) → ErrMaybe by client 4 [6, 7] had no effect, although its version was the right one all the while, as get("k") → "c" in version 3 by client 5 [8, 9] shows"
  `);
});

test('a put that nobody answered explains what was seen, and need not explain anything', () => {
  const pending = { clientId: 9, input: { op: 'put', key: 'k', value: 'd', version: 3 }, callAt: 5 } as const;
  const outcomeOf = (...operations: VersionedOperation[]) => checkOperations(versionedKvModel, operations).outcome;
  expect(outcomeOf(...history(), pending, get('d', 4, 8))).toBe('ok');
  expect(outcomeOf(...history(), pending, get('c', 3, 8))).toBe('ok');
  expect(outcomeOf(...history(), pending, get('d', 4, 8), get('c', 3, 10))).toBe('illegal');
});
