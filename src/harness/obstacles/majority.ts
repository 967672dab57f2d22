import type { SimNode } from '../nodes/sim-node.ts';
import type { World } from '../world.ts';

export function isPaused({ deferred }: SimNode): boolean {
  return deferred !== undefined;
}

/** Tells whether a node's RPCs get to another one, and their replies back. */
export function reaches({ network }: World, from: SimNode, to: SimNode): boolean {
  const link = network.link(from.id, to.id);
  return from === to || (link.isEnabled && !link.isCut && !network.link(to.id, from.id).isCut);
}

/** The working servers on the side that has a majority; empty if there is none. */
export function majorityOf(world: World, servers: readonly SimNode[]): SimNode[] {
  const running = servers.filter((server) => server.isAlive && !isPaused(server));
  const sides = running.map((server) => running.filter((other) => reaches(world, server, other)));
  return sides.find(({ length }) => 2 * length > servers.length) ?? [];
}
