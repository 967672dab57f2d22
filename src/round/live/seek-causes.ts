import { addCauses } from '../../failures/root-cause/add-causes.ts';
import type { Explainer } from '../../failures/root-cause/explainer.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import type { LabBuild } from './lab-build.ts';
import { hasFailed, isCurrent, plannedRunOf, type ResultGrid, type Slot } from './result-grid.ts';

/** The slots of one lab whose failures or findings are about today's code, and have not been traced to their causes. */
export function untraced(grid: ResultGrid): Slot[] {
  const slots = currentSlots(grid).filter(({ run }) => run !== undefined && lacksCause(run));
  return slots.filter(({ row }) => row.lab === slots[0]?.row.lab);
}

/** The first failure of a lab in which no failure has its cause yet. Its explanation comes before further runs. */
export function firstUntraced(grid: ResultGrid): Slot | undefined {
  const failed = currentSlots(grid).filter(hasFailed);
  const traced = new Set(failed.flatMap(({ row, run }) => (run && lacksCause(run) ? [] : row.lab)));
  return failed.find(({ row }) => !traced.has(row.lab));
}

/** Repeats runs as `labs test` does, and notes them with their causes. After an error they stand as they are, with none. */
export async function seekCauses(
  grid: ResultGrid,
  slots: readonly Slot[],
  build: LabBuild,
  explainer: Explainer,
): Promise<void> {
  const results = slots.flatMap((slot) =>
    slot.run === undefined ? [] : { plannedRun: plannedRunOf(slot), run: slot.run },
  );
  const traced = await addCauses(results, explainer)
    .catch(() => results)
    .finally(() => explainer.close());
  for (const [place, slot] of slots.entries()) {
    const run = traced[place]?.run;
    // A save may have brought a newer run meanwhile.
    if (run !== undefined && slot.code === build.code) grid.note(slot, build, withRootCauses(run));
  }
}

function currentSlots(grid: ResultGrid): Slot[] {
  return grid.activeRows().flatMap((row) => (row.lab.isStale ? [] : row.slots.filter(isCurrent)));
}

function lacksCause({ failure, findings = [] }: RunResult): boolean {
  return [failure ?? [], findings].flat().some(({ rootCause }) => rootCause === undefined);
}

function withRootCauses(run: RunResult): RunResult {
  const { failure, findings } = run;
  const unknown = { keys: [], lines: [] };
  return {
    ...run,
    failure: failure && { ...failure, rootCause: failure.rootCause ?? unknown },
    ...(findings && { findings: findings.map((each) => ({ ...each, rootCause: each.rootCause ?? unknown })) }),
  };
}
