import type { Explainer } from '../../failures/root-cause/explainer.ts';
import type { RunContext } from '../../report/document.ts';
import { withFinds } from '../../runner/execution/search/finds.ts';
import { BriefExplanation } from '../brief-explanation.ts';
import { wantsExplanation } from '../explain-round.ts';
import type { LabBuild } from './lab-build.ts';
import { hasFailed, isCurrent, type ResultGrid, resultOfSlot, type Slot } from './result-grid.ts';

/**
 * All slots with today's code of one lab, if some of them have failures or findings whose causes have not been sought. A report
 * chooses among all runs.
 */
export function untraced(grid: ResultGrid): Slot[] {
  const slots = currentSlots(grid);
  const lab = slots.find(({ run, explained }) => run !== undefined && wantsExplanation({ run }) && !explained)?.row.lab;
  return slots.filter(({ row }) => row.lab === lab);
}

/** The first failure of a lab in which no failure has its cause yet. Its explanation comes before further runs. */
export function firstUntraced(grid: ResultGrid): Slot | undefined {
  const failed = currentSlots(grid).filter(hasFailed);
  const traced = new Set(failed.flatMap(({ row, explained }) => (explained ? row.lab : [])));
  return failed.find(({ row }) => !traced.has(row.lab));
}

/**
 * Explains runs as `labs test` does, and notes the results. After an error they stand as they are, without causes.
 * The explainer's signal ends the work, and leaves the runs for later.
 */
export async function seekCauses(
  grid: ResultGrid,
  slots: readonly Slot[],
  { build, explainer, context }: { build: LabBuild; explainer: Explainer; context: RunContext },
): Promise<void> {
  const ran = slots.flatMap((slot) => (slot.run ? { slot, result: resultOfSlot(slot, slot.run) } : []));
  // A search's find is shrunk. A run that `withFinds` leaves out keeps its square.
  const marked = new Map(withFinds(ran.map(({ result }) => result)).map((each) => [each.plannedRun, each]));
  const results = ran.map(({ result }) => marked.get(result.plannedRun) ?? result);
  const explained = await new BriefExplanation(results, explainer, context)
    .finish()
    .catch(() => results)
    .finally(() => explainer.close());
  if (explainer.options.signal?.aborted) return;
  for (const [place, { slot, result }] of ran.entries())
    if (wantsExplanation(result)) grid.noteExplained(slot, build, explained[place] ?? result);
}

function currentSlots(grid: ResultGrid): Slot[] {
  return grid.activeRows().flatMap((row) => (row.lab.isStale ? [] : row.slots.filter(isCurrent)));
}
