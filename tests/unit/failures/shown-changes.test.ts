import { expect, test } from 'vitest';
import { describeDifference, VariableHistory } from '../../../src/failures/own-code/variable.ts';
import { holdingsOf } from '../../../src/failures/trail/holdings.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';

const LONG = 'x'.repeat(80);
const struct = (fields) => ({ kind: 'struct', keys: Object.keys(fields), items: Object.values(fields) });
const list = (...items) => ({ kind: 'list', keys: [], items });

test.each([
  ['a late field', (n) => struct({ text: LONG, n }), /^v {n: 1, …} → {n: 2, …}$/],
  ['an early element', (n) => list(n, LONG), /^v \[0: 1, …] → \[0: 2, …]$/],
  ['another key', (n) => struct({ text: LONG, [`k${n}`]: '0' }), /^v {k1: 0, …} → {no k1, …}$/],
  ['the middle of a text', (n) => LONG + n + LONG, /^v …x+1x+… → …x+2x+…$/],
])('a shortened change shows what differs: %s', (_, valueWith, expected) => {
  const steps = ['1', '2'].map((n, at) => ({ event: at + 1, node: 0, changes: [[['.v'], valueWith(n), 0]] }));
  const record = { nodes: [{ name: 'server 0' }], steps, texts: [], messages: [], code: {} };
  const variables = new VariableHistory(record);
  for (const changes of [variables.of(['.v']), holdingsOf(new RecordedRun(record), { variables }, [['.v']])])
    expect(describeDifference(changes[1])).toMatch(expected);
});

test('a private field is found with or without its #, and a public field of the same name comes first', () => {
  const value = struct({ '#log': struct({ '#last': '1' }), '#term': '2', term: '3' });
  const steps = [{ event: 1, node: 0, changes: [[['.raft'], value, 0]] }];
  const variables = new VariableHistory({ nodes: [{ name: 'server 0' }], steps, texts: [], messages: [] });
  for (const name of ['log.last', '#log.#last', 'last'])
    expect(variables.find(name)).toEqual([['.raft', '.#log', '.#last']]);
  expect(variables.find('term')).toEqual([['.raft', '.term']]);
});
