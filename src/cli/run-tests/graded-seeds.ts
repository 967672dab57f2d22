import type { LoadedConfig } from '../../config/load-config.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import type { TestOptions } from '../../plan/options.ts';
import { isSearch } from '../../testkit/lab-test/lab-test.ts';

/** The seeds that the config lists for grading, ascending; undefined if it lists none, or if other seeds are asked for. */
export function gradedSeeds(options: TestOptions, { grade, seeds }: LoadedConfig): number[] | undefined {
  if (grade.seeds === undefined || seeds !== undefined || choosesRuns(options)) return undefined;
  return [...new Set(grade.seeds)].sort((a, b) => a - b);
}

function choosesRuns({ seed, seeds, inspect, verbose, isReplay }: TestOptions): boolean {
  return (seed ?? seeds ?? inspect) !== undefined || verbose === true || isReplay === true;
}

/** The tests of a plan, each with these seeds. A search that was asked for by name keeps its own. */
export function withSeeds(plannedRuns: readonly PlannedRun[], seeds: readonly number[]): PlannedRun[] {
  return plannedRuns.flatMap((plannedRun, place) => {
    const { test } = plannedRun;
    if (isSearch(test)) return [plannedRun];
    return plannedRuns[place - 1]?.test === test ? [] : seeds.map((seed) => ({ test, seed }));
  });
}

/** A warning if `labs grade` has seeds that a default run lacks, so that its points may be others. */
export function otherSeedsNote(options: TestOptions, { grade, seeds }: LoadedConfig): string[] {
  const keys = [
    ...(grade.seeds !== undefined && seeds !== undefined ? ['grade.seeds'] : []),
    ...(grade.heldOutSeeds > 0 ? ['grade.heldOutSeeds'] : []),
  ];
  if (keys.length === 0 || choosesRuns(options)) return [];
  return [`The class is graded with other seeds (${keys.join(' and ')} in the config), which may give other points.`];
}
