import { expect, test } from 'vitest';
import { planRuns } from '../../../../src/runner/execution/plan.ts';
import { withSearchRuns } from '../../../../src/runner/execution/search/search-runs.ts';
import { course, nameOf, originals, PIPE, playAll, runWith, TERMINAL } from './scheduled.ts';

const NAMES = {
  '3A': ['TestInitialElection3A', 'TestReElection3A', 'TestManyElections3A'],
  '4B': ['TestBasic4B', 'TestConcurrent4B', 'TestOnePartition4B', 'TestPersistOneClient4B'],
};

/** The runs of a part in their order. Without a machine, there are only our tests. */
function made({ part = '4B', machine = '', rules = TERMINAL, runs = {}, work = 3_000 }) {
  const tests = planRuns({ course, parts: [part], pattern: undefined, seed: 1, seeds: 3 });
  const plan = [...withSearchRuns(tests, course, undefined, true), ...(machine ? originals(NAMES[part], machine) : [])];
  return playAll(plan, rules, (each) => runs[nameOf(each)] ?? runWith('passed', work)).made.map(nameOf);
}

const firstRuns = (names: string) => names.split(' ').map((name) => `${name} 1`);

test.each([
  ['a terminal', 'native', TERMINAL, 'TestBasic4B TestOnePartition4B TestConcurrent4B TestPersistOneClient4B'],
  ['a terminal', 'wasm', TERMINAL, 'TestBasic4B TestOnePartition4B TestConcurrent4B TestPersistOneClient4B'],
  ['a pipe', '', PIPE, 'basic speed concurrent unreliable'],
  ['a pipe', 'wasm', PIPE, NAMES['4B'].join(' ')],
])('in %s, a service on the machine "%s" begins with the course’s tests', (_, machine, rules, names) => {
  expect(made({ machine, rules }).slice(0, 4)).toEqual(firstRuns(names));
});

test('without a handout, a failing test of the course comes before a stricter one', () => {
  const runs = made({ runs: { 'swarm 1': runWith('failed'), 'concurrent 1': runWith('failed') } });
  expect(runs.slice(0, 4)).toEqual(firstRuns('basic one-partition speed concurrent'));
  expect(runs).not.toContain('swarm 1');
});

test('a long test does not replace the error of a short one that has overtaken it', () => {
  expect(made({ machine: 'native', runs: { 'TestOnePartition4B 1': runWith('failed') } })).toEqual(
    firstRuns('TestBasic4B TestOnePartition4B TestPersistOneClient4B'),
  );
});

test.each([100, 3_000, 7_000, 50_000])('a service whose runs pass after %i events gets the runs of a pipe', (work) => {
  expect(made({ machine: 'native', work }).sort()).toEqual(made({ machine: 'native', work, rules: PIPE }).sort());
});

test('the search comes after all runs that count', () => {
  const runs = made({ machine: 'wasm' });
  expect(runs.slice(runs.indexOf('search 1000')).filter((name) => !name.startsWith('search'))).toEqual([]);
});

test('where no failure ends the command, the long tests come first, and those with short runs stay for the end', () => {
  const runs = made({ rules: {} });
  const testOf = (name) => course.tests.find(({ id }) => id === `4B/${name.split(' ')[0]}`) ?? {};
  const areLong = runs.map((name) => testOf(name).isLong === true && testOf(name).shortRuns === undefined);
  expect(areLong.lastIndexOf(true)).toBe(areLong.indexOf(false) - 1);
  expect(runs.indexOf('swarm 1')).toBeGreaterThan(runs.indexOf('concurrent 3'));
});
