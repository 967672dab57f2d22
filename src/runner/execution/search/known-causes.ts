import { signatureOf } from '../../../testkit/lab-test/signature.ts';
import { isFailure, type PlannedRun, type RunResult } from '../../verdict/run-result.ts';

/**
 * Tells new failures from known ones. Many bugs end in the same violated property, and one bug in several. So the first broken
 * rule of a run is its cause, and the signature only where there is none.
 */
export class KnownCauses {
  readonly #keys = new Set<string>();

  /** @returns true for a failure with a new cause. */
  add({ test }: PlannedRun, run: RunResult): boolean {
    if (run.failure === null || !isFailure(run)) return false;
    const keyOf = (text: string) => `${test.entry.name} ${text}`;
    const signature = keyOf(signatureOf(run.failure));
    // A crash has a place of its own to mend.
    const rule = run.failure.stack === '' ? run.rules?.broken?.rule : undefined;
    const key = rule === undefined ? signature : keyOf(rule);
    const isNew = !this.#keys.has(key);
    this.#keys.add(key).add(signature);
    return isNew;
  }
}
