import type { LockClient, LockCluster } from './lock-cluster.ts';

const HELD_MS = 10;

/** Takes a lock, holds it for a while, and releases it. */
export async function takeOnce(cluster: LockCluster, client: LockClient, lock: string): Promise<void> {
  await client.acquire(lock);
  await cluster.sleep(HELD_MS);
  await client.release(lock);
}
