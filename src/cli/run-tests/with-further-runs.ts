import { withHoldCells } from '../../execution/hold-cells.ts';
import type { Cell } from '../../execution/plan.ts';
import { searchCell, withSearchCells } from '../../execution/search/search-cells.ts';
import { isSearch, partOf } from '../../labs/lab-test/lab-test.ts';
import type { Workspace } from '../code-options.ts';
import type { TestOptions } from './test-options.ts';

/** Adds the search, and in Go the runs with holds of goroutines, if the further checks are wanted. */
export function withFurtherRuns(
  planned: Cell[],
  options: TestOptions,
  { config: { course, suite, seeds: configured }, submission }: Pick<Workspace, 'config' | 'submission'>,
): Cell[] {
  const chosenSeeds = options.seeds === undefined ? configured : Number(options.seeds);
  // Whoever asks for one seed, or reads what servers print, wants one run of each test.
  if (suite === 'course' || chosenSeeds === 1 || options.verbose || options.inspect !== undefined) return planned;
  const isGo = submission.language === 'Go';
  const named = planned.map((cell) => (isSearch(cell.test) ? searchCell(cell.test, cell.seed, isGo) : cell));
  const cells = withSearchCells(named, course, suite, isGo);
  if (!isGo) return cells;
  const seeds = new Map(course.parts.map(({ id, seeds }) => [id, Math.ceil(seeds / submission.slowness)]));
  return withHoldCells(cells, ({ id }) => seeds.get(partOf(id)) ?? 1);
}
