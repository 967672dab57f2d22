import { memoryless } from '../../testkit/contract/kvsrv.ts';
import { everyCallReturns } from '../../testkit/contract/services.ts';
import type { KvsrvCluster } from './cluster.ts';

export const CLERKS = 2_000;
/** One entry for every tenth client may have other reasons. */
export const KEPT_PER_CLERK = 0.1;

/** Lets a crowd of clerks write the key `k`, which must be new. @returns the number of new entries in the server's tables. */
export async function keptForCrowd(cluster: KvsrvCluster, clerks = CLERKS, withinMs?: number): Promise<number> {
  const { server, world } = cluster;
  const crowd = cluster.addClient('crowd', 'kvsrvCrowd');
  const countKept = async () => Number(await world.call(server, 'countKept', []));
  const before = await countKept();
  // All of them write one key, so only what is kept of clients or requests can grow.
  const succeeded = await cluster.soon(world.call(crowd, 'put', [clerks]), withinMs);
  if (succeeded !== String(clerks)) {
    cluster.fail(everyCallReturns, {
      kind: 'crowd-refused',
      node: crowd.spec.name,
      puts: clerks,
      succeeded: Number(succeeded),
    });
  }
  return (await countKept()) - before;
}

/** @param perClerk the most entries for each clerk of the crowd. */
export function expectFewKept(cluster: KvsrvCluster, kept: number, perClerk = KEPT_PER_CLERK, clerks = CLERKS): void {
  const most = Math.round(clerks * perClerk);
  if (kept <= most) return;
  cluster.failOrWarn(memoryless, {
    kind: 'server-grows',
    node: cluster.server.spec.name,
    growth: kept,
    most,
    clerks,
  });
}
