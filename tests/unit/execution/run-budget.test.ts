import fc from 'fast-check';
import { expect, test } from 'vitest';
import { EMPTY_RUN } from '../../../src/execution/cell-run.ts';
import { planCells } from '../../../src/execution/plan.ts';
import { RunBudget } from '../../../src/execution/run-budget.ts';
import { RunHistory } from '../../../src/execution/run-history.ts';
import { withSearchCells } from '../../../src/execution/search/search-cells.ts';
import { tokenOf } from '../../../src/execution/token.ts';
import { findCourse } from '../../../src/labs/courses/registry.ts';
import { isSearch } from '../../../src/testkit/lab-test/lab-test.ts';
import { folderWith } from '../../cli/labs.ts';
import { checkProperty } from '../../property.ts';

const course = findCourse('2026');
const planned = planCells({ course, parts: ['3A'], pattern: undefined, seed: 1, seeds: 3 });
const cells = withSearchCells(planned, course, undefined, true);
const firsts = cells.filter(({ test, seed }) => seed === 1 && !isSearch(test));

/** The cells within the budget, if runs begin and end in this order. */
function admitted(order, workOf) {
  const budget = new RunBudget(cells, 1);
  for (const cell of order) budget.spend(cell, budget.admits(cell) === false ? 0 : workOf(cell));
  expect(cells.map((cell) => budget.admits(cell))).not.toContain(undefined);
  return cells.filter((cell) => budget.admits(cell));
}

test('cheap code gets all runs', () => {
  expect(admitted(cells, () => 1_000)).toEqual(cells);
});

test('dear code gets the first run of each test, and a few further seeds and runs of the search', () => {
  const further = admitted(cells, () => 15_000).filter((cell) => !firsts.includes(cell));
  expect(admitted(cells, () => 1e9)).toEqual(firsts);
  expect(further.map(({ test, seed }) => `${test.id} ${seed}`)).toEqual([
    `${firsts[0].test.id} 2`,
    `${firsts[1].test.id} 2`,
    '3A/search 1000',
    '3A/search 1001',
  ]);
});

checkProperty(
  'the runs within the budget do not depend on the order in which runs end',
  fc.property(
    fc.shuffledSubarray(cells, { minLength: cells.length }),
    fc.array(fc.nat(20_000), { minLength: cells.length, maxLength: cells.length }),
    (order, works) => {
      const workOf = (cell) => works[cells.indexOf(cell)];
      expect(admitted(order, workOf)).toEqual(admitted(cells, workOf));
    },
  ),
);

test('the last failure runs first, then short tests that often fail, then further seeds, then the search', () => {
  const folder = folderWith({});
  const [long, short, often] = firsts;
  const rare = cells.findLast(({ test }) => test === long.test);
  const note = (failing) => {
    const resultOf = (cell) => ({
      cell,
      work: cell.test === long.test ? 9_000 : cell.test === short.test ? 1_000 : 1_500,
      run: { ...EMPTY_RUN, status: cell === failing ? 'failed' : 'passed', failure: cell === failing ? {} : null },
    });
    new RunHistory(folder).note(cells, cells.map(resultOf));
  };
  for (const failing of [undefined, often, rare]) note(failing);
  const order = new RunHistory(folder).ordered(cells);
  expect(order.slice(0, 3).map(tokenOf)).toEqual([rare, often, short].map(tokenOf));
  expect(order[firsts.length]).toBe(long);
  expect(isSearch(order.at(-1).test)).toBe(true);
});
