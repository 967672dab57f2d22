import { knownOutcome } from '../../../contract/kvsrv.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { namedCall } from '../../lab-test/observations/calls.ts';
import type { Cluster } from '../../servers/cluster.ts';
import type { VersionedClerk } from './versioned-clerk.ts';

const KEY = 'refused';

interface VersionedService extends Cluster {
  readonly servers: readonly SimNode[];
  clerk(): VersionedClerk;
  soon<T>(promise: Promise<T>): Promise<T>;
}

/** Expects ErrVersion for a put whose only request was refused. ErrMaybe would fit every history, so no checker minds it. */
export async function certainRefusal(cluster: VersionedService): Promise<void> {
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
