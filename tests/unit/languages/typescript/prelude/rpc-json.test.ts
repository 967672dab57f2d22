import { expect, test } from 'vitest';
import { rpcJson } from '../../../../../src/languages/typescript/prelude/rpc-json.ts';

function messageFor(value: unknown): string {
  try {
    return rpcJson(value, 'AppendEntries', 'arguments');
  } catch (error) {
    return (error as Error).message;
  }
}

test('what would arrive as something else is refused, with the name of its field', () => {
  const lost = [
    new Map([['a', 1]]),
    { shards: { 3: new Set([1]) } },
    { entries: [{ term: 1 }, { term: Number.NaN }] },
    { entries: [{ term: 1 }, undefined] },
    { snapshot: Promise.resolve('') },
    Number.POSITIVE_INFINITY,
  ];
  expect(lost.map(messageFor).join('\n')).toMatchInlineSnapshot(`
    "AppendEntries: the arguments cannot be sent: the whole value is a Map, which would arrive as {}: send an array or a plain object
    AppendEntries: the arguments cannot be sent: shards.3 is a Set, which would arrive as {}: send an array or a plain object
    AppendEntries: the arguments cannot be sent: entries[1].term is NaN, which would arrive as null
    AppendEntries: the arguments cannot be sent: entries[1] is undefined, which would arrive as null
    AppendEntries: the arguments cannot be sent: snapshot is a Promise, which would arrive as {}: await it first
    AppendEntries: the arguments cannot be sent: the whole value is Infinity, which would arrive as null"
  `);
});

test('everything else is sent as JSON has it', () => {
  const kept = [
    undefined,
    null,
    { term: 1, conflictTerm: undefined, votedFor: null, store: {} },
    { text: '{} null', at: new Date(0), own: Object.assign(new Map(), { toJSON: () => ({}) }) },
  ];
  expect(kept.map(messageFor)).toEqual([
    'null',
    'null',
    '{"term":1,"votedFor":null,"store":{}}',
    '{"text":"{} null","at":"1970-01-01T00:00:00.000Z","own":{}}',
  ]);
});
