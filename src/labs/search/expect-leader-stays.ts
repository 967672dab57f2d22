import { drawsHolds } from '../../harness/holds.ts';
import { termStability } from '../raft/properties.ts';
import type { ServerGroup } from '../servers/server-group.ts';

/**
 * Checks that a group keeps its leader while nothing is wrong. Call it without faults, when every server has just heard
 * from the leader. It checks nothing unless all servers are in the leader's term, since only then no later term can be in
 * flight.
 *
 * @param meanwhile the time without faults, with or without work.
 */
export async function expectLeaderStays(group: ServerGroup, meanwhile: () => Promise<unknown>): Promise<void> {
  const { leader, servers, watch, world } = group;
  const term = leader && watch.roleOf(leader)?.term;
  const later = () => servers.find((server) => watch.roleOf(server)?.term !== term);
  // A held goroutine can miss a heartbeat.
  const isSettled = leader !== undefined && later() === undefined && !drawsHolds(world.variation);
  const sinceMs = world.nowMs;
  await meanwhile();
  const candidate = later();
  if (!isSettled || candidate === undefined) return;
  group.failBeyondCourse('further check', termStability, {
    message: 'a new election began although nothing failed',
    expected: `${leader.spec.name} stays leader of term ${term}: there has been no fault since ${(sinceMs / 1_000).toFixed(1)} s`,
    actual: `${candidate.spec.name} is in term ${watch.roleOf(candidate)?.term}`,
  });
}
