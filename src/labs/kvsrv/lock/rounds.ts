import type { LabTest } from '../../lab-test/lab-test.ts';
import { mutualExclusion } from '../properties.ts';
import { defineLockTest } from './define-lock-test.ts';
import type { LockClient, LockCluster } from './lock-cluster.ts';

const WORK_MS = 2_000;
const HELD_MS = 10;

export interface RoundsOptions {
  name: string;
  title: string;
  clients: number;
  isUnreliable?: boolean;
}

/** Clients take one lock in turn for two seconds. */
export function roundsTest(options: RoundsOptions): LabTest {
  const { clients } = options;
  return defineLockTest({
    ...options,
    property: mutualExclusion,
    // A client that waits a second before it asks again may come no further.
    minimum: { uses: 2 * clients },
    async run({ cluster }) {
      const endMs = cluster.world.nowMs + WORK_MS;
      const everybody = Array.from({ length: clients }, async () => {
        const client = cluster.newClient();
        while (cluster.world.nowMs < endMs) await takeOnce(cluster, client, 'l');
      });
      await cluster.soon(Promise.all(everybody));
    },
  });
}

/** Takes a lock, holds it for a while, and releases it. */
export async function takeOnce(cluster: LockCluster, client: LockClient, lock: string): Promise<void> {
  await client.acquire(lock);
  await cluster.elapse(HELD_MS);
  await client.release(lock);
}
