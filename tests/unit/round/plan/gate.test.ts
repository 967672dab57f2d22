import { expect, it } from 'vitest';
import { makePlan } from '../../../../src/round/plan/make-plan.ts';
import { labs } from '../../../cli/in-process.ts';
import { folderWith } from '../../../cli/labs.ts';
import { commit, requiring, VOTES_TWICE, withRaft } from '../../../pull-requests/repository.ts';

const A = '2A/initial-election';
const B = '2A/two-candidates';

const partWith = (tests) => ({ parts: { '2A': { points: Object.values(tests).reduce((a, b) => a + b), tests } } });
const planOf = (names, config) =>
  makePlan('ci', [], { course: '2022', cwd: folderWith({ 'raft.ts': '', ...requiring(names, config) }) });
const requiredIn = ({ tests }) => Object.fromEntries(tests.map(({ test, isRequired }) => [test.id, isRequired]));

it.each([
  ['tests with points have to pass', ['2A'], { [A]: 1, [B]: 1 }, { [A]: true, [B]: true }],
  ['a test without points runs, but may fail', ['2A'], { [A]: 1, [B]: 0 }, { [A]: true, [B]: false }],
  ['a part without any points has to pass whole', ['2A'], { [A]: 0, [B]: 0 }, { [A]: true, [B]: true }],
  ['a test that the config leaves out does not run', ['2A'], { [A]: 1 }, { [A]: true }],
  ['a named test has to pass without points', [B], { [A]: 1, [B]: 0 }, { [B]: true }],
  ['a named test has to pass although the config leaves it out', [B], { [A]: 1 }, { [B]: true }],
])('%s', (_, names, tests, expected) => {
  expect(requiredIn(planOf(names, partWith(tests)))).toEqual(expected);
});

it('challenges run, and only they may fail', () => {
  const { tests } = planOf(['4B'], {});
  const optional = tests.filter(({ isRequired }) => !isRequired);
  expect(optional).not.toEqual([]);
  expect(optional).toEqual(tests.filter(({ test }) => test.isChallenge));
});

it.each([
  [false, undefined],
  [true, true],
])('with "strict": %s, the search is required: %s', (strict, expected) => {
  expect(requiredIn(planOf(['2A'], { strict, seeds: 2 }))['2A/search']).toBe(expected);
});

it.each([
  ['a required test fails', 1, { [A]: 1, [B]: 1 }, VOTES_TWICE],
  ['only a test without points fails', 0, { [A]: 1, [B]: 0 }, VOTES_TWICE],
  ['the code does not compile', 1, { [A]: 1 }, { 'raft.ts': 'export const makeRaft = ;' }],
])('if %s, labs ci exits with %i', async (_, expected, tests, changes) => {
  const cwd = commit(withRaft(), { ...requiring(['2A'], partWith(tests)), ...changes });
  const { exitCode, stdout } = await labs(['ci', '--host', 'vm', '--jobs', '1'], { cwd });
  expect([exitCode, stdout]).toEqual([expected, expect.stringContaining('1 failed')]);
});
