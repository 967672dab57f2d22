import type { Variation } from '../../harness/variation.ts';
import type { RunResult } from '../../runner/verdict/run-result.ts';
import { hasExcusedHang } from '../../runner/verdict/run-rulings.ts';

/** A warning about the answer to a "what if". */
export interface Caveat {
  text: string;
  /** Is it certain that the run tells nothing about the code? */
  isVoid: boolean;
}

/**
 * Judges a run that the student has varied. A test may rely on its faults and its numbers: without the partition, an
 * answer of "the minority" is no mistake.
 *
 * @param runReference runs the same variation with correct code; it gives undefined where there is none.
 */
export async function caveatOf(
  run: RunResult,
  { servers }: Variation,
  runReference: () => Promise<RunResult | undefined>,
): Promise<Caveat | undefined> {
  const nothing = (reason: string): Caveat => ({
    text: `${reason} This run says nothing about your code.`,
    isVoid: true,
  });
  if (run.status === 'harness-error') return nothing('The test cannot run with this change.');
  if (run.failure?.kind === 'vacuous') return nothing('With this change, too little happens for the test to judge.');
  if (servers !== undefined && run.events > 0 && run.peers !== servers) {
    return { text: `This test always has ${run.peers} ${run.peers === 1 ? 'server' : 'servers'}.`, isVoid: false };
  }
  if (run.failure === null) {
    const correct = hasExcusedHang(run) ? await runReference() : undefined;
    if (correct === undefined || !hasExcusedHang(correct)) return undefined;
    return nothing('The reference hangs here, too: the test relies on what you have changed.');
  }
  const correct = await runReference();
  if (correct === undefined) {
    const text =
      'This failure may say nothing about your code: a test can rely on its faults, its servers and its timing.';
    return { text, isVoid: false };
  }
  if (correct.failure?.property !== run.failure.property) return undefined;
  return nothing('The reference fails here, too: the test relies on what you have changed.');
}
