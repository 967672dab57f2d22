import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { ServerGroup } from './server-group.ts';

/** A new leader has reached every connected server in this time. */
export const HEARTBEATS_MS = 250;

/** Puts the leader on one side of a partition, and all other servers on the other. */
export async function cutOffLeader(group: ServerGroup): Promise<{ leader: SimNode; others: SimNode[] }> {
  const leader = await group.checkOneLeader();
  const others = group.others(leader);
  group.partition([leader], others);
  return { leader, others };
}

/** Ends the partition. The old leader hears of the new one from the new entries, not from a reply to a call of its own. */
export async function bringBackDeposed(group: ServerGroup, leader: SimNode): Promise<void> {
  group.connectAll();
  group.mute(leader);
  await group.sleep(HEARTBEATS_MS);
  group.connectAll();
}

/** The course tosses a coin for each server, so even parts are the most frequent ones. */
export function splitByCoin(group: ServerGroup): void {
  const some = group.servers.filter(() => group.random.chance(0.5));
  group.partition(...[some, group.others(...some)].filter(({ length }) => length > 0));
}

/** Crashes all servers, and restarts them after some time. */
export async function crashAllFor(group: ServerGroup, ms: number): Promise<void> {
  group.crashAll();
  await group.sleep(ms);
  group.restartAll();
}
