import { versionedKvModel } from 'porcupine-ts';
import { known } from '../../../base/assert.ts';
import type { VersionedOperation } from '../../../checker/kv-history.ts';
import { type Evidence, evidence } from '../../lab-test/evidence.ts';
import type { OperationEvents } from '../kv-evidence.ts';

/**
 * The returns of the operations that clash, in the order of time.
 *
 * @param culprits places in the history, the surprising one last.
 * @param isEither true if any of them may be the wrong one.
 */
export function versionedEvidence(
  operations: readonly VersionedOperation[],
  culprits: readonly number[],
  isEither: boolean = false,
): Evidence[] {
  const steps = culprits.flatMap((place, at) => {
    const { input, output, metadata } = known(operations[place], `operation ${place}`);
    const events = metadata as OperationEvents | undefined;
    if (events === undefined) return [];
    const what = versionedKvModel.describeOperation?.(input, output);
    if (isEither) return [evidence('consequence', events.returned, `returns from ${what}`)];
    if (at < culprits.length - 1) return [evidence('before', events.returned, `returns from ${what}`)];
    const { answer, returned } = events;
    if (answer === undefined) return [evidence('mistake', returned, `returns from ${what}`)];
    const applied = answer.applied === undefined ? '' : `, having applied up to index ${answer.applied}`;
    return [evidence('mistake', answer, `answers ${returned.node.spec.name}’s ${what}${applied}`)];
  });
  return steps.sort((a, b) => a.event - b.event);
}
