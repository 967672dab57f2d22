import { expect, test } from 'vitest';
import { conditionsOf } from '../../../src/testkit/lab-test/conditions.ts';

const conditionsAfter = (faults: object[], { kind = 'liveness', isOnOneMachine = false } = {}) =>
  conditionsOf(
    { failure: { kind }, faults: faults.map((fault) => ({ fault })), nodes: ['server 0'], assignment: 2022 },
    { isOnOneMachine },
  ).map(({ text, isForeign }) => [text, isForeign]);
const clocks = (...rates: number[]) => rates.map((rate) => ({ kind: 'clock', node: 0, rate }));

test.each([
  [[0.9, 1], 'liveness', []],
  [[8, 0.02], 'liveness', [['the clock of server 0 runs at 0.02 times its usual speed', true]]],
  [[8, 0.02, 1], 'liveness', [['the clock of server 0 ran at 8 and 0.02 times its usual speed earlier', true]]],
  [[0.02, 1], 'safety', [['the clock of server 0 ran at 0.02 times its usual speed earlier', false]]],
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
  expect(conditionsAfter(faults, { isOnOneMachine: true })).toEqual([['a link has a latency of up to 40 ms', true]]);
});
