import { SIMULATED_CALLS } from './lacking-calls.ts';
import { OUR_CODE_WORKS } from './our-fault.ts';
import type { FailureValues } from './test-run.ts';

/** Such a failure has no verdict, but never counts as a pass: any code can make a call that labs lacks, or imitate a panic of ours. */
export function mayBeOurFault({ property }: FailureValues): boolean {
  return [SIMULATED_CALLS, OUR_CODE_WORKS].includes(property);
}

/**
 * Tells whether a random run has ended without a verdict in a way that is no reason to withhold one from its test: too little or too
 * much has happened, or the checker could not decide.
 */
export function isUncounted({ status, failure }: { status: string; failure: FailureValues | null }): boolean {
  if (status !== 'inconclusive' || failure === null || failure.cause === 'repeats') return false;
  return !mayBeOurFault(failure);
}
