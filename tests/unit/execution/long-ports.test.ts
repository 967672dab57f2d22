import { expect, test } from 'vitest';
import { planRuns } from '../../../src/execution/plan.ts';
import { schedule } from '../../../src/execution/schedule/schedule.ts';
import { withOriginals } from '../../../src/plan/runs-for.ts';
import { worthOf } from '../../../src/verdict/charges.ts';
import { course, nameOf, originals, PIPE, playAll, runWith, TERMINAL } from './scheduled.ts';

const OURS = planRuns({ course, parts: ['4B'], pattern: undefined, seed: 1, seeds: 1 });
const HANDOUT = originals(['TestConcurrent4B', 'TestOnePartition4B']);

const planWith = ({ names = ['4B'], strict = false }) =>
  withOriginals(OURS, HANDOUT, { config: { course, strict } }, names);

test.each([
  ['its original passes', {}, false],
  ['its original fails', { runs: { 'TestConcurrent4B 1': runWith('failed') } }, true],
  ['a further seed of its original fails', { runs: { 'TestConcurrent4B 3': runWith('failed') } }, true],
  ['its original has no verdict', { runs: { 'TestConcurrent4B 1': runWith('inconclusive') } }, true],
  ['its original skips itself', { runs: { 'TestConcurrent4B 1': { ...runWith(), skip: 'test' } } }, true],
  ['another original fails', { runs: { 'TestOnePartition4B 1': runWith('failed') } }, false],
  ['it is named by its id', { names: ['4B/concurrent'] }, true],
  ['it is named by its name in Go', { names: ['TestConcurrent4B'] }, false],
  ['--strict makes its checks count', { strict: true }, true],
])('our version of a long test, if %s', (_, { runs = {}, ...setting }, isMade) => {
  const made = playAll(planWith(setting), PIPE, (each) => runs[nameOf(each)]).made.map(nameOf);
  expect(made.includes('concurrent 1')).toBe(isMade);
  // The first is short, and the handout lacks the second.
  expect(made).toEqual(expect.arrayContaining(['one-partition 1', 'unreliable 1']));
});

test('the comparison with a base makes our version, although its original passes', () => {
  const { made } = playAll(planWith({}), { makesAllPorts: true }, () => runWith());
  expect(made.map(nameOf)).toContain('concurrent 1');
});

test('no worker begins our version of a long test while its original is running', () => {
  const plan = planWith({});
  const { due, unsettled } = schedule(plan, new Map(), PIPE);
  expect(due.map(nameOf)).not.toContain('concurrent 1');
  expect([...unsettled].map(nameOf)).toContain('concurrent 1');
});

test.each([PIPE, TERMINAL])('the original earns the points of our version', (rules) => {
  const { results } = playAll(planWith({}), rules, () => runWith());
  const parts = [{ tests: [{ id: '4B/concurrent', points: 2 }] }];
  const worth = worthOf(results, { parts, rule: { kind: 'all' }, isStricter: () => false });
  expect(worth.get('4B/concurrent')).toMatchObject({ points: 2, earned: 2 });
});
