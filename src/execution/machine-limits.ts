import { STEPS_END } from '../testkit/lab-test/failure.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import type { PlannedRun } from './plan.ts';
import type { FinishedRun, RunResult } from './run-result.ts';

interface Run extends Pick<RunResult, 'status' | 'realClock'> {
  failure: Pick<RunFailure, 'cause' | 'property'> | null;
}

/** Tells whether the real clock has decided one of some runs, which may then differ through nobody's fault. */
export function hasRealClock(runs: readonly Run[]): boolean {
  return runs.some(({ realClock }) => realClock !== undefined);
}

/** Tells whether a run has used up its CPU time or memory. The same run may need less of either the next time. */
export function isAtLimitOfMachine({ status, failure }: Omit<Run, 'realClock'>): boolean {
  return status === 'oom' || failure?.cause === 'cpu-limit' || failure?.property === STEPS_END;
}

/** Tells whether a repeat shows that an earlier run was only cut short. On the real clock, a repeat is another run. */
export function overrulesLimit(repeat: Run, earlier: readonly Run[]): boolean {
  return repeat.status === 'passed' && earlier.some(isAtLimitOfMachine) && !hasRealClock([...earlier, repeat]);
}

/** Makes a run, and once more if it has met a limit. The race detector takes time and memory, so the repeat goes without it. */
export async function repeatingAtLimit(
  plannedRun: PlannedRun,
  finish: (plannedRun: PlannedRun) => Promise<FinishedRun>,
): Promise<FinishedRun> {
  const first = await finish(plannedRun);
  if (!isAtLimitOfMachine(first.run) || hasRealClock([first.run])) return first;
  const repeat = await finish({ ...plannedRun, seeksRaces: false });
  return overrulesLimit(repeat.run, [first.run]) ? repeat : first;
}
