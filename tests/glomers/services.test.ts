import { expect, test } from 'vitest';
import { known } from '../../src/base/assert.ts';
import { RandomStream } from '../../src/base/random.ts';
import { makeServices, type Service } from '../../src/labs/glomers/services.ts';
import { neighboursIn } from '../../src/labs/glomers/topologies.ts';
import { parseMessage, writeExactly } from '../../src/testkit/lab-test/observed-run/maelstrom-message.ts';

const service = (name: string): Service => known(makeServices(new RandomStream(1, 'test')).get(name), name);
const reads = (store: Service, client: string): number[] =>
  Array.from({ length: 40 }, () => Number(store({ type: 'read', key: 'k' }, client).value ?? 0));

function written(name: string): Service {
  const store = service(name);
  for (let value = 1; value <= 20; value++) store({ type: 'write', key: 'k', value }, 'writer');
  return store;
}

test('lin-kv compares values and not their texts, and creates a key only when asked to', () => {
  const store = service('lin-kv');
  const swap = (fields: object) => store({ type: 'cas', key: 1, ...fields }, 'n0').code ?? 'ok';
  expect(swap({ from: 0, to: 1 })).toBe(20);
  expect(swap({ from: 0, to: { a: 1, b: 2 }, create_if_not_exists: true })).toBe('ok');
  expect(swap({ from: { b: 2, a: 1 }, to: 3 })).toBe('ok');
  expect(swap({ from: '3', to: 4 })).toBe(22);
});

test('seq-kv shows old values, never goes back, and is up to date after a new write', () => {
  const store = written('seq-kv');
  const seen = reads(store, 'reader');
  expect(seen[0]).toBeLessThan(20);
  expect(seen).toEqual(seen.toSorted((a, b) => a - b));
  store({ type: 'write', key: 'other', value: 1 }, 'careful');
  expect(new Set(reads(store, 'careful'))).toEqual(new Set([20]));
});

test('lww-kv ends with the last write, and lin-tso counts from 0', () => {
  expect(new Set(reads(written('lww-kv'), 'writer').slice(-10))).toEqual(new Set([20]));
  const oracle = service('lin-tso');
  expect(['n0', 'n1'].map((client) => oracle({ type: 'ts' }, client).ts)).toEqual([0, 1]);
});

test('numbers of 64 bits keep their digits, and endless nesting is no message', () => {
  const line = (value: string) => `{"src":"a","dest":"b","body":{"value":${value}}}`;
  const exact = line('[1641859200000000001,"1641859200000000001",0.1234567890123456]');
  expect(writeExactly(parseMessage(exact))).toBe(exact);
  expect(parseMessage(line('['.repeat(5_000) + ']'.repeat(5_000)))).toBeUndefined();
});

test('topologies have the neighbours that they have in Maelstrom', () => {
  const shapes = (['grid', 'line', 'tree2'] as const).map((name) =>
    Object.values(neighboursIn(name, [...'abcde'])).join(' '),
  );
  expect(shapes).toEqual(['b,d a,c,e b a,e b,d', 'b a,c b,d c,e d', 'b,c a,d,e a b b']);
});
