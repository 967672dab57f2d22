import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { groupName } from '../record/requests.ts';
import type { Divergence } from '../trail/replicas.ts';
import type { Trail } from '../trail/trail.ts';

/** The first restore after which a replica differs from the others, if the failed operation may depend on it. */
export function wrongRestoreOf({
  run,
  divergences,
  operation,
  key,
}: Trail): { divergence: Divergence; restore: RecordedStep } | undefined {
  const end = operation?.end ?? Number.POSITIVE_INFINITY;
  // A key may have come from any group, but an admin's operation depends only on the group that it has called.
  const called = key === undefined ? operation?.requests.map(({ to }) => groupName(run, to)) : undefined;
  const matters = ({ event, node }: RecordedStep) => event < end && (called?.includes(groupName(run, node)) ?? true);
  const divergence = divergences.find(({ odd: { restore } }) => restore !== undefined && matters(restore));
  return divergence?.odd.restore && { divergence, restore: divergence.odd.restore };
}
