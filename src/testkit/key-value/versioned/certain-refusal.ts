import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { knownOutcome } from '../../contract/kvsrv.ts';
import { namedCall } from '../../lab-test/observations/calls.ts';
import type { Service } from '../read-without-minorities.ts';
import type { VersionedClerk } from './versioned-clerk.ts';

const KEY = 'refused';

/** Expects ErrVersion for a put whose only request was refused. ErrMaybe would fit every history, so no checker minds it. */
export async function certainRefusal(
  cluster: Service<VersionedClerk> & { servers: readonly SimNode[] },
): Promise<void> {
  const clerk = cluster.clerk();
  for (const value of ['first', 'second']) await cluster.soon(clerk.overwrite(KEY, value));
  let requests = 0;
  cluster.world.observers.add({
    onSend({ from, to }) {
      if (from === clerk.node && cluster.servers.includes(to)) requests++;
    },
  });
  const put = [KEY, 'too late', 1] as const;
  const answer = await cluster.soon(clerk.put(...put));
  if (answer !== 'ErrMaybe' || requests > 1) return;
  cluster.failOrWarn(knownOutcome, {
    kind: 'needless-maybe',
    ...namedCall(clerk.node, 'put', put),
    although: 'sent-once',
  });
}
