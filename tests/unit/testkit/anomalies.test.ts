import { describe, expect, test } from 'vitest';
import { RandomStream } from '../../../src/base/random.ts';
import { expectLinearizable } from '../../../src/testkit/key-value/expect-linearizable.ts';
import { expectVersionsLinearizable } from '../../../src/testkit/key-value/versioned/expect-linearizable.ts';
import { PropertyViolated } from '../../../src/testkit/lab-test/failure.ts';
import { ANOMALIES_OF_HISTORIES } from '../../../src/testkit/lab-test/observations/history-anomalies.ts';

const SEED = 6824;
const HISTORIES = 1_500;

/** Operations one after the other, each as its input and its output. */
const inTurn = (...operations) =>
  operations.map(([input, output], at) => ({
    clientId: 'clerk 0',
    input: { key: 'k', ...input },
    output,
    callAt: 2 * at,
    returnAt: 2 * at + 1,
  }));
const get = (output) => [{ op: 'get' }, output];
const write = (op, value, output?) => [{ op, value }, output];
const put = (value, version, output = 'OK') => [{ op: 'put', value, version }, output];
const found = (value, version) => get({ value, version });

const LEGAL = {
  texts: inTurn(write('put', 'a'), get('a'), write('append', 'b'), get('ab')),
  versions: inTurn(put('a', 0), found('a', 1), put('b', 1, 'ErrMaybe'), put('c', 1, 'ErrVersion'), found('b', 2)),
};

test.each(Object.entries(ANOMALIES_OF_HISTORIES))(
  'a legal history does not show the anomaly %s',
  (_, { isShownBy }) => {
    expect(Object.values(LEGAL).map((all) => isShownBy({ shown: all, all }))).toEqual([false, false]);
  },
);

test.each([
  ['overwritten', inTurn(write('put', 'a'), write('put', 'b'), get('a'))],
  ['lost-put', inTurn(put('a', 0), found('', 0))],
  ['maybe-without-effect', inTurn(put('a', 0), put('b', 1, 'ErrMaybe'), put('c', 2, 'ErrVersion'))],
  ['maybe-without-effect', inTurn(put('a', 0, 'ErrMaybe'), put('b', 0, 'ErrMaybe'), found('b', 1))],
  ['own-text', inTurn(write('append', 'a', 'a'))],
])('a history that is rare among the random ones shows the anomaly %s', (name, all) => {
  expect(ANOMALIES_OF_HISTORIES[name].isShownBy({ shown: all, all })).toBe(true);
});

test.each([
  ['the key has a later version', [put('a', 0), put('b', 1), put('c', 1, 'ErrVersion')]],
  ['the key has an earlier version', [put('a', 0), put('c', 2, 'ErrVersion')]],
  ['the key does not exist', [put('c', 1, 'ErrNoKey'), put('a', 0)]],
])('a rejection is not wrong if %s, although a get is', (_, operations) => {
  const all = inTurn(...operations, found('never written', 7));
  expect(ANOMALIES_OF_HISTORIES['wrong-refusal'].isShownBy({ shown: all, all })).toBe(false);
});

test.each([
  ['OK', 'an acknowledged put is missing'],
  ['ErrMaybe', 'a get returned a stale value'],
])('if the value of a put that returned %s is gone for good, %s', (answer, message) => {
  const all = inTurn(put('a', 0), put('b', 1, answer), found('b', 2), found('a', 1), found('a', 1));
  expect(() => expectVersionsLinearizable(all)).toThrow(message);
});

/** Overlapping operations on one key with results that may be anything. A write may never return. */
function randomHistory(random: RandomStream, draw) {
  const count = random.int(2, 6);
  const times = random.shuffle(Array.from({ length: 2 * count }, (_, time) => time));
  const isSerial = random.int(0, 1) === 0;
  return Array.from({ length: count }, (_, at) => {
    const [callAt, returnAt] = isSerial ? [2 * at, 2 * at + 1] : times.slice(2 * at, 2 * at + 2).sort((a, b) => a - b);
    const [input, output] = draw(random, 'abcdef'.slice(0, count), at);
    const end = input.op !== 'get' && random.int(0, 7) === 0 ? {} : { returnAt, output };
    return { clientId: `clerk ${at}`, input: { key: 'k', ...input }, callAt, ...end };
  }).sort((a, b) => a.callAt - b.callAt);
}

function textAccess(random: RandomStream, texts: string, at: number) {
  const op = random.pick(['get', 'get', 'put', 'append', 'append']);
  if (op !== 'get') return write(op, texts[at]);
  return get(Array.from({ length: random.int(0, 3) }, () => random.pick([...texts])).join(''));
}

function versionedAccess(random: RandomStream, texts: string, at: number) {
  const version = random.int(0, 2);
  if (random.int(0, 2) === 0) return found(version === 0 ? '' : random.pick([...texts]), version);
  return put(texts[at], version, random.pick(['OK', 'OK', 'OK', 'ErrMaybe', 'ErrVersion', 'ErrNoKey']));
}

describe.each([
  ['texts', textAccess, expectLinearizable, 7],
  ['versions', versionedAccess, expectVersionsLinearizable, 13],
])('in random histories with %s', (_, draw, check, kinds) => {
  test(`every anomaly that the check names meets its condition (seed ${SEED})`, () => {
    const random = new RandomStream(SEED, 'histories');
    const named = new Set<string>();
    const refuted = new Map<string, string>();
    for (let count = 0; count < HISTORIES; count++) {
      const all = randomHistory(random, draw);
      try {
        check(all);
      } catch (error) {
        if (!(error instanceof PropertyViolated)) throw error;
        const { anomaly, operations } = error.details.observation;
        const shown = all.filter(({ clientId }) => operations.some((each) => each.clientId === clientId));
        named.add(anomaly);
        if (!ANOMALIES_OF_HISTORIES[anomaly].isShownBy({ shown, all })) refuted.set(anomaly, JSON.stringify(all));
      }
    }
    expect(Object.fromEntries(refuted)).toEqual({});
    expect(named.size).toBeGreaterThanOrEqual(kinds);
  });
});
