import { mutualExclusion } from '../properties.ts';
import { defineLockTest } from './define-lock-test.ts';
import type { LockCluster } from './lock-cluster.ts';

export const reliableBasic = defineLockTest({
  name: 'kvsrv/reliable-basic',
  title: 'lock: a single Acquire and Release',
  property: mutualExclusion,
  minimum: { uses: 4 },
  run: ({ cluster }) => takeInTurn(cluster),
});

/** Two clients take a lock, one after the other. */
export async function takeInTurn(cluster: LockCluster): Promise<void> {
  // A second client sees whether the lock has been released.
  for (const client of [cluster.newClient(), cluster.newClient()]) {
    await cluster.soon(client.acquire('l'));
    await cluster.soon(client.release('l'));
  }
}
