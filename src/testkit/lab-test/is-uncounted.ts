import { SIMULATED_CALLS } from './lacking-calls.ts';
import { OUR_CODE_WORKS } from './our-panic.ts';
import type { RunFailure } from './test-run.ts';

/**
 * Tells whether a run has failed after a call that labs lacks, or with a panic of ours. Any code can make such a call or imitate
 * such a panic, so the run must never count as a pass.
 */
export function mayComeFromLabs({ property }: RunFailure): boolean {
  return [SIMULATED_CALLS, OUR_CODE_WORKS].includes(property);
}

/**
 * Tells whether a random run has ended without a verdict in a way that is no reason to withhold one from its test: too little or too
 * much has happened, or the checker could not decide.
 */
export function isUncounted({ status, failure }: { status: string; failure: RunFailure | null }): boolean {
  if (status !== 'inconclusive' || failure === null || failure.cause === 'repeats') return false;
  // The author of a lab has to learn of a mistake.
  if (failure.cause === 'broken-scenario') return false;
  return !mayComeFromLabs(failure);
}
