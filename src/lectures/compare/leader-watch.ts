import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { World } from '../../harness/world.ts';

/** Time in which a replicated group elects its first leader. */
export const ELECTION_MS = 2_000;

/** Knows which servers lead, by their own statements. */
export class LeaderWatch {
  readonly #leads = new Map<number, boolean>();

  constructor(world: World) {
    world.observers.add({ onRole: (node, _term, isLeader) => void this.#leads.set(node.id, isLeader) });
  }

  leadersAmong(servers: readonly SimNode[]): SimNode[] {
    return servers.filter(({ id, isAlive }) => isAlive && this.#leads.get(id));
  }

  /** The first leader among the servers; without a leader, the first server. */
  leaderOf(servers: readonly SimNode[]): SimNode {
    return this.leadersAmong(servers)[0] ?? known(servers[0], 'server');
  }
}
