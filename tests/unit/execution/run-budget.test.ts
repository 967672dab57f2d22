import fc from 'fast-check';
import { expect, test } from 'vitest';
import { planRuns } from '../../../src/execution/plan.ts';
import { portRoles } from '../../../src/execution/port-roles.ts';
import { RunBudget } from '../../../src/execution/run-budget.ts';
import { RunHistory } from '../../../src/execution/run-history.ts';
import { EMPTY_RUN } from '../../../src/execution/run-result.ts';
import { withSearchRuns } from '../../../src/execution/search/search-runs.ts';
import { tokenOf } from '../../../src/execution/token.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { isSearch } from '../../../src/testkit/lab-test/lab-test.ts';
import { folderWith } from '../../cli/labs.ts';
import { checkProperty } from '../../property.ts';

const course = findCourse('2026');
const planned = planRuns({ course, parts: ['3A'], pattern: undefined, seed: 1, seeds: 3 });
const plannedRuns = withSearchRuns(planned, course, undefined, true);
const firsts = plannedRuns.filter(({ test, seed }) => seed === 1 && !isSearch(test));

/** The planned runs within the budget, if runs begin and end in this order. */
function admitted(order, workOf) {
  const budget = new RunBudget(plannedRuns, 1);
  for (const plannedRun of order)
    budget.spend(plannedRun, budget.admits(plannedRun) === false ? 0 : workOf(plannedRun));
  expect(plannedRuns.map((plannedRun) => budget.admits(plannedRun))).not.toContain(undefined);
  return plannedRuns.filter((plannedRun) => budget.admits(plannedRun));
}

test('cheap code gets all runs', () => {
  expect(admitted(plannedRuns, () => 1_000)).toEqual(plannedRuns);
});

test('dear code gets the first run of each test, and a few further seeds and runs of the search', () => {
  const further = admitted(plannedRuns, () => 15_000).filter((plannedRun) => !firsts.includes(plannedRun));
  expect(admitted(plannedRuns, () => 1e9)).toEqual(firsts);
  expect(further.map(({ test, seed }) => `${test.id} ${seed}`)).toEqual([
    `${firsts[0].test.id} 2`,
    `${firsts[1].test.id} 2`,
    '3A/search 1000',
    '3A/search 1001',
  ]);
});

test('a handout’s own test replaces the further seeds of its port, and no run with holds or of the search', () => {
  const all = [...plannedRuns, { ...firsts[0], seed: 4, variation: { strategy: { name: 'holds', salt: 1 } } }];
  const plannedRun = { test: { id: '3A/TestInitialElection3A', title: 'TestInitialElection3A' }, seed: 1 };
  const budget = new RunBudget(
    all,
    1,
    portRoles(all, [{ plannedRun, run: { ...EMPTY_RUN, status: 'passed', failure: null } }]),
  );
  for (const plannedRun of all) budget.spend(plannedRun, 1_000);
  expect(all.filter((each) => !budget.admits(each)).map(({ test, seed }) => `${test.id} ${seed}`)).toEqual([
    '3A/initial-election 2',
    '3A/initial-election 3',
  ]);
});

test('the search makes only its first run where a port has repeated the failure of the handout’s test', () => {
  const plannedRun = { test: { id: '3A/TestInitialElection3A', title: 'TestInitialElection3A' }, seed: 1 };
  const roles = portRoles(plannedRuns, [{ plannedRun, run: { ...EMPTY_RUN, status: 'failed', failure: {} } }]);
  const leftOutIfFailing = (failing) => {
    const budget = new RunBudget(plannedRuns, 1, roles);
    for (const each of plannedRuns) budget.spend(each, 1_000, each === failing);
    return plannedRuns.filter((each) => !budget.admits(each));
  };
  const later = plannedRuns.filter(({ test }) => isSearch(test)).slice(1);
  expect(later).not.toEqual([]);
  expect(leftOutIfFailing(firsts[0])).toEqual(later);
  expect(leftOutIfFailing(firsts[1])).toEqual([]);
});

checkProperty(
  'the runs within the budget do not depend on the order in which runs end',
  fc.property(
    fc.shuffledSubarray(plannedRuns, { minLength: plannedRuns.length }),
    fc.array(fc.nat(20_000), { minLength: plannedRuns.length, maxLength: plannedRuns.length }),
    (order, works) => {
      const workOf = (plannedRun) => works[plannedRuns.indexOf(plannedRun)];
      expect(admitted(order, workOf)).toEqual(admitted(plannedRuns, workOf));
    },
  ),
);

test('the last failure runs first, then short tests that often fail, then further seeds, then the search', () => {
  const folder = folderWith({});
  const [long, short, often] = firsts;
  const rare = plannedRuns.findLast(({ test }) => test === long.test);
  const note = (failing) => {
    const resultOf = (plannedRun) => ({
      plannedRun,
      work: plannedRun.test === long.test ? 9_000 : plannedRun.test === short.test ? 1_000 : 1_500,
      run: {
        ...EMPTY_RUN,
        status: plannedRun === failing ? 'failed' : 'passed',
        failure: plannedRun === failing ? {} : null,
      },
    });
    new RunHistory(folder).note(plannedRuns, plannedRuns.map(resultOf));
  };
  for (const failing of [undefined, often, rare]) note(failing);
  const order = new RunHistory(folder).ordered(plannedRuns);
  expect(order.slice(0, 3).map(tokenOf)).toEqual([rare, often, short].map(tokenOf));
  expect(order[firsts.length]).toBe(long);
  expect(isSearch(order.at(-1).test)).toBe(true);
});
