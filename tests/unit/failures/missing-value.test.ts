import { expect, test } from 'vitest';
import {
  copyOfFormerOwner,
  emptyTransferAfter,
  isOverwrite,
  unreadValue,
} from '../../../src/failures/store/missing-value.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const holding = (value, event) => ({ step: { node: 0, event }, path: ['.a'], value, whole: value });

test.each([
  ['append', '"a"', '"b"', true],
  ['append', '"a"', '"ab"', false],
  ['append', '""', '"b"', false],
  ['put', '"a"', '"b"', false],
])('%s("b") that turns %s into %s is a wrong overwrite: %s', (method, old, value, expected) => {
  expect(isOverwrite({ old, value, write: { method, text: 'b' } })).toBe(expected);
});

const pull = (shard, reply) => ({ from: 1, to: 0, method: 'Pull', texts: [{ shard }, reply] });
const push = (shard, data) => ({ from: 0, to: 1, method: 'Push', texts: [{ shards: [shard], data }, {}] });
const READABLE = pull(4, { j: 'other' });

test.each([
  ['an empty reply', [READABLE, pull(5, {})], 'Pull'],
  ['an empty push', [push(4, { j: 'other' }), push(5, {})], 'Push'],
  ['no refusal', [READABLE, pull(5, { err: 'ErrRetry' })], undefined],
  ['no transfer of another shard', [READABLE, pull(6, {})], undefined],
  ['nothing if a retry has it', [READABLE, pull(5, {}), pull(5, { k: 'text' })], undefined],
  ['no RPC that never shows a value', [READABLE, push(5, 'dGV4dA==')], undefined],
])('a value of shard 5 is left behind by %s', (_, rpcs, name) => {
  const events = { sent: 3, arrived: 4, replied: 4, returned: 5 };
  const run = new RecordedRun({
    nodes: [{ name: 'server-100-0' }, { name: 'server-101-0' }, { name: 'clerk 0', kind: 'client' }],
    steps: [{ event: 1, node: 2, call: { method: 'put', args: 0 } }],
    messages: rpcs.map((rpc, at) => ({ ...rpc, ...events, args: 2 * at + 1, value: 2 * at + 2 })),
    texts: [['j', 'other'], ...rpcs.flatMap(({ texts }) => texts)].map((each) => JSON.stringify(each)),
  });
  const trail = { run, marks: ['["k"]', '[5]'], answer: { replied: 9 } };
  expect(emptyTransferAfter(trail, holding('"text"', 2))?.request.name).toBe(name);
});

test.each([
  ['that it has all along', [holding('"a"', 1)], '', '"a"'],
  ['unless the result was right when the request came', [holding('"a"', 1), holding('"ab"', 4)], 'a', undefined],
  ['unless it gets that only later', [holding('"a"', 4)], '', undefined],
  ['unless it has removed that', [holding('"a"', 1), holding(undefined, 2)], '', undefined],
])('a server has not read a value %s', (_, holdings, value, expected) => {
  const answer = { to: 0, arrived: 3, replied: 5 };
  const trail = { run: { value: String }, holdings, answer, operation: { method: 'get', value } };
  expect(unreadValue(trail, holdings)?.value).toBe(expected);
});

test.each([
  ['if it has handed the key to the group of the write', 'A has, B receives, B stores', 0],
  ['unless it has got the key back', 'A has, B receives, B stores, A receives', -1],
  ['unless it is the new owner', 'B has, A receives, B stores', -1],
  ['unless it has never had the key', 'B receives, B stores', -1],
])('group A answers as a former owner %s', (_, changes, expected) => {
  const run = new RecordedRun({
    nodes: [{ name: 'server-100-0' }, { name: 'server-101-0' }],
    steps: [],
    messages: [],
    texts: [],
  });
  const ofKey = changes.split(', ').map((what) => ({
    step: { node: 'AB'.indexOf(what[0]) },
    what,
    ...(what.endsWith('receives') && { carrier: {} }),
  }));
  const store = ofKey.find(({ what }) => what === 'B stores');
  expect(copyOfFormerOwner(run, { to: 0 }, { ofKey, store })).toBe(ofKey[expected]);
});
