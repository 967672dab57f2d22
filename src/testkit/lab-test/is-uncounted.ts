import { SIMULATED_CALLS } from './lacking-calls.ts';
import { OUR_CODE_WORKS } from './our-fault.ts';
import type { FailureValues } from './test-run.ts';

/**
 * Tells whether a random run has ended without a verdict in a way that is no reason to withhold one from its test: too little or too
 * much has happened, or the checker could not decide. Any code can make a call that labs lacks, or imitate a panic of ours.
 */
export function isUncounted({ status, failure }: { status: string; failure: FailureValues | null }): boolean {
  if (status !== 'inconclusive' || failure === null || failure.cause === 'repeats') return false;
  return ![SIMULATED_CALLS, OUR_CODE_WORKS].includes(failure.property);
}
