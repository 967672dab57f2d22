import type { CellResult } from '../../execution/run-cells.ts';
import { isSearch } from '../../labs/lab-test/lab-test.ts';

/** Tells which of the planned runs this command has not made: those from the cache, and those beyond the budget. */
export function notRunNotes(results: readonly CellResult[]): string[] {
  const ran = results.filter(({ run }) => run.status !== 'skipped');
  const cached = ran.filter(({ isCached }) => isCached).length;
  const leftOut = results.filter(({ isOverBudget }) => isOverBudget);
  const isGraded = leftOut.some(({ cell }) => cell.variation === undefined && !isSearch(cell.test));
  const graded = isGraded ? ', some of them graded' : '';
  const which = cached === ran.length ? 'this code has been tested before' : `${cached} of ${ran.length} runs`;
  return [
    ...(cached === 0 ? [] : [`(cached: ${which}; --no-cache runs it again)`]),
    ...(leftOut.length === 0
      ? []
      : [
          `(${leftOut.length} of ${results.length} runs left out to save time${graded}; --seeds N runs each test N times)`,
        ]),
  ];
}
