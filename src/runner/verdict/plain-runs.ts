import { type Original, USUAL_TIMEOUT_MS } from '../../testkit/lab-test/original.ts';
import type { RunResult } from './run-result.ts';

/** The property of a run on the real clock that has failed while other programs had the cores. */
export const IDLE_MACHINE = 'the machine is idle';

/** The least budget of a package. It leaves room for a busy machine. */
export const BUDGET_MS_MIN = 20_000;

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
