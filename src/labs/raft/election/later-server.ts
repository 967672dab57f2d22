import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';

/**
 * A server that is cut off, and whose clock is fast, stands for election more often in this time than the others could.
 */
const CAMPAIGN_MS = 3_000;

/** Brings a follower to later terms than the others. @returns that server, which is reachable again, and the leader. */
export async function laterServer(cluster: RaftCluster): Promise<[later: SimNode, leader: SimNode]> {
  const FAST_RATE = 8;
  const leader = await cluster.leader();
  const later = cluster.random.pick(cluster.others(leader));
  cluster.partition(later);
  cluster.setClock(later, FAST_RATE);
  await cluster.sleep(CAMPAIGN_MS);
  cluster.heal(later);
  return [later, leader];
}
