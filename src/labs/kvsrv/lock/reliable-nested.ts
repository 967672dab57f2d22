import { background } from '../../lab-test/background.ts';
import { locksAreFree } from '../properties.ts';
import { defineLockTest } from './define-lock-test.ts';
import type { LockCluster } from './lock-cluster.ts';

const WAIT_MS = 500;

export const reliableNested = defineLockTest({
  name: 'kvsrv/reliable-nested',
  title: 'lock: one client, two locks',
  property: locksAreFree,
  hint: 'locks with different names use the same key',
  minimum: { uses: 10 },
  run: ({ cluster }) => waitForNested(cluster),
});

/** A client waits for one of two locks that another one holds. */
export async function waitForNested(cluster: LockCluster): Promise<void> {
  const [client, other] = [cluster.newClient(), cluster.newClient()];
  // Nested, and then crossed.
  for (const order of [
    ['inner', 'outer'],
    ['outer', 'inner'],
  ]) {
    await cluster.soon(client.acquire('outer'));
    await cluster.soon(client.acquire('inner'));
    const waiting = background(other.acquire('inner'));
    for (const lock of order) {
      await cluster.elapse(WAIT_MS);
      await cluster.soon(client.release(lock));
    }
    await cluster.soon(waiting);
    await cluster.soon(other.release('inner'));
  }
}
