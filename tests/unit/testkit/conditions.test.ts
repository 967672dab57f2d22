import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { conditionsOf } from '../../../src/testkit/lab-test/conditions.ts';
import { foldFaults } from '../../../src/testkit/lab-test/short-run-story.ts';
import { checkProperty } from '../../property.ts';

const conditionsAfter = (faults: object[], { kind = 'liveness', isOnOneMachine = false } = {}) =>
  conditionsOf(
    { failure: { kind }, faults: faults.map((fault) => ({ fault })), nodes: ['server 0'], assignment: 2022 },
    { isOnOneMachine },
  ).map(({ text, isForeign }) => [text, isForeign]);
const clocks = (...rates: number[]) => rates.map((rate) => ({ kind: 'clock', node: 0, rate }));

test.each([
  [[0.9, 1], 'liveness', []],
  [[0.02], 'liveness', [['the clock of server 0 has run at 2% of the usual speed', true]]],
  [[8, 4], 'liveness', [['the clock of server 0 has run too fast', true]]],
  [[8, 0.02, 1], 'liveness', [['the clock of server 0 has run sometimes too fast and sometimes too slowly', true]]],
  [[0.02, 1], 'safety', [['the clock of server 0 has run at 2% of the usual speed', false]]],
])('the clock rates %j before a failure of %s', (rates, kind, expected) => {
  expect(conditionsAfter(clocks(...rates), { kind })).toEqual(expected);
});

test('a slow link that was repaired counts only where the contract lacks it', () => {
  const faults = [[40, 40], undefined].map((latencyMs) => ({
    kind: 'link-quality',
    from: [0],
    to: [1],
    change: { latencyMs },
  }));
  expect(conditionsAfter(faults)).toEqual([]);
  expect(conditionsAfter(faults, { isOnOneMachine: true })).toEqual([['messages on one link take up to 40 ms', true]]);
});

const node = fc.nat(6);
const nodes = fc.uniqueArray(node, { minLength: 1 });
const slowLink = fc.record({
  kind: fc.constant('link-quality'),
  from: nodes,
  to: nodes,
  change: fc.record({ latencyMs: fc.tuple(fc.constant(1), fc.nat(900)) }),
});
const skew = fc.record({ kind: fc.constant('clock'), node, rate: fc.constantFrom(0.02, 0.5, 2, 8) });

checkProperty(
  'any number of slow links and of wrong clocks is one condition each',
  fc.property(fc.array(fc.oneof(slowLink, skew), { maxLength: 40 }), (faults) => {
    expect(conditionsAfter(faults)).toHaveLength(new Set(faults.map(({ kind }) => kind)).size);
  }),
);

const servers = (...numbers: number[]) => numbers.map((number) => `server ${number}`).join(', ');

test.each([
  [[], ''],
  [['crash server 1', 'crash server 2', 'crash server 1'], 'crash server 1 (2 times); crash server 2'],
  [[`partition {${servers(0, 1, 2, 3, 5)}} | {${servers(4, 6)}}`], 'partition {server 0–3, 5} | {server 4, 6}'],
  [[`cut ${servers(0, 1, 2)}, clerk 0, clerk 1`], 'cut server 0–2, clerk 0, 1'],
])('the faults of a short run are folded: %j', (faults, told) => {
  expect(foldFaults(faults)).toBe(told);
});

checkProperty(
  'the faults of a short run fit two rows, however many there are',
  fc.property(fc.array(fc.tuple(nodes, nodes), { maxLength: 60, size: 'max' }), (cuts) => {
    const faults = cuts.map(([from, to]) => `drop all messages from ${servers(...from)} to ${servers(...to)}`);
    expect(foldFaults(faults).length).toBeLessThan(170);
  }),
);
