import { expect, test } from 'vitest';
import { isLinearizableByTrial } from '../../../../packages/porcupine-ts/tests/brute-force.ts';
import { store } from '../../../../packages/porcupine-ts/tests/planted-histories.ts';
import { holds, seeds } from '../../../../packages/porcupine-ts/tests/property.ts';
import { RandomStream } from '../../../../src/base/random.ts';
import { describeKv, KvHistory } from '../../../../src/checker/kv-history.ts';
import { wrongRead } from '../../../../src/checker/wrong-read.ts';
import { KvClerk } from '../../../../src/testkit/key-value/kv-clerk.ts';

const TEXTS = ['', 'a', 'b', 'c', 'ab'];

/** A few overlapping operations with recurring texts. The gets return whatever such texts add up to. */
function anyHistory(seed: number) {
  const random = new RandomStream(seed, 'history');
  return Array.from({ length: random.int(2, 6) }, (_, clientId) => {
    const op = random.pick(['put', 'append', 'append', 'get']);
    const callAt = random.int(0, 12);
    const times = { clientId, callAt, returnAt: callAt + random.pick([0.5, 0.5, 3.5]) };
    const output = Array.from({ length: random.int(0, 3) }, () => random.pick(TEXTS)).join('');
    if (op === 'get') return { ...times, input: { op, key: 'k' }, output };
    return { ...times, input: { op, key: 'k', value: random.pick(TEXTS) } };
  });
}

test('with recurring and empty texts, a read is called wrong only if no order of the writes explains it', async () => {
  const met = new Set();
  await holds('wrong reads', seeds, 5_000, (seed) => {
    const history = anyHistory(seed);
    const writes = history.filter(({ input }) => input.op !== 'get');
    for (const get of history.filter((each) => !writes.includes(each))) {
      const kind = wrongRead(history, get)?.kind;
      if (kind === undefined) continue;
      met.add(kind);
      const told = [kind, ...history.map(describeKv)].join('\n');
      expect(isLinearizableByTrial(store.model, [...writes, get]), told).toBe(false);
    }
  });
  expect(met).toEqual(new Set(['never-written', 'twice', 'twice-or-late', 'missed']));
});

test.each([
  ['xx', { kind: 'not-linearizable', anomaly: 'twice' }],
  ['', { kind: 'not-linearizable', anomaly: 'missed' }],
  ['x', { kind: 'wrong-result' }],
])('a clerk that has got %j after one append names an anomaly only if its own get proves one', (value, seen) => {
  const history = new KvHistory();
  const perform = (client, input, output) => history.return(history.call(client, { key: 'k', ...input }, 0), output, 0);
  perform('clerk 0', { op: 'append', value: 'x' }, undefined);
  perform('clerk 0', { op: 'get' }, value);
  perform('clerk 1', { op: 'get' }, 'never written');
  const clerk = new KvClerk({}, { spec: { name: 'clerk 0' } }, { history, answers: new Set() });
  expect(clerk.wrongValue('k', value, 'another value')).toMatchObject(seen);
});
