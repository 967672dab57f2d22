import { type Original, USUAL_TIMEOUT_MS } from '../../testkit/lab-test/original.ts';
import type { RunResult } from './run-result.ts';

/** The property of a run on the real clock that has failed while other programs had the cores. */
export const IDLE_MACHINE = 'the machine is idle';

/** The least budget of a package. It leaves room for a busy machine. */
export const BUDGET_MS_MIN = 20_000;

/** The referee's budget for a package, unless the staff's solution has shown what the tests need. */
export const USUAL_BUDGET_MS = 120_000;

const TIMES_THE_SOLUTION = 3;

/** The referee's budget for a package whose tests take the staff's solution this long, in whole seconds. */
export function budgetFor(solutionMs: number): number {
  return Math.max(BUDGET_MS_MIN, 1_000 * Math.ceil((TIMES_THE_SOLUTION * solutionMs) / 1_000));
}

/** Tells whether a run on the real clock was stopped before the test's own time limit, which only a package's budget does. */
export function isCutShort(
  { status, failure, virtualMs }: Pick<RunResult, 'status' | 'failure' | 'virtualMs'>,
  { timeoutS }: Pick<Original, 'timeoutS'> = {},
): boolean {
  const limitMs = timeoutS ? 1_000 * timeoutS : USUAL_TIMEOUT_MS;
  return status === 'timeout' && failure?.cause !== 'cpu-limit' && virtualMs < limitMs;
}

/** Tells whether a run that was cut short has had its package's whole budget, and not just the seconds after another test's hang. */
export function hadWholeBudget({ virtualMs }: Pick<RunResult, 'virtualMs'>): boolean {
  return virtualMs >= BUDGET_MS_MIN;
}
