import { withHoldCells } from '../../execution/hold-cells.ts';
import type { Cell } from '../../execution/plan.ts';
import { partOf } from '../../labs/lab-test/lab-test.ts';
import type { Workspace } from '../code-options.ts';
import type { TestOptions } from './test-options.ts';

/** Adds the runs with holds of goroutines, if the code is in Go and the further checks are wanted. */
export function withHoldRuns(
  cells: Cell[],
  options: TestOptions,
  { config, submission }: Pick<Workspace, 'config' | 'submission'>,
): Cell[] {
  const chosenSeeds = options.seeds === undefined ? config.seeds : Number(options.seeds);
  // Whoever asks for one seed, or reads what servers print, wants one run of each test.
  const wantsOneRun = chosenSeeds === 1 || options.verbose;
  if (submission.language !== 'Go' || config.suite === 'course' || wantsOneRun) return cells;
  const seeds = new Map(config.course.parts.map(({ id, seeds }) => [id, Math.ceil(seeds / submission.slowness)]));
  return withHoldCells(cells, ({ id }) => seeds.get(partOf(id)) ?? 1);
}
