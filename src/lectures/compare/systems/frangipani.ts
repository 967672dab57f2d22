import { known } from '../../../base/assert.ts';
import { ELECTION_MS, LeaderWatch } from '../leader-watch.ts';
import type { System } from '../system.ts';

const LOCK_SERVERS = 3;
/** Number of pairs of Petal's servers. Each holds a part of the virtual disk. */
const PAIRS = 2;

/** Frangipani in one building, even if the topology has other sites: its users are colleagues. */
export const frangipani: System = {
  id: 'frangipani',
  title: 'Frangipani on Petal: workstations that share a virtual disk',
  claims: ['linearizability', 'file-system'],
  tolerates: ['crash', 'partition', 'delivery', 'power-cut', 'client-crash'],
  steps: ['read', 'write', 'append', 'call file-system'],
  programs: { module: 'frangipani' },
  // Each of them holds a lease, and may have several users.
  clientNodes: 9,
  sizes: { of: 'pairs of Petal’s servers', usual: PAIRS, all: [1, 2, 4, 7] },
  deploy(deployment, clients, size = PAIRS) {
    const managers = deployment.nextIds(LOCK_SERVERS);
    const pairs = Array.from({ length: size }, (_, pair) => deployment.nextIds(2, LOCK_SERVERS + 2 * pair));
    const lockServers = managers.map((_, me) =>
      deployment.addServer(`lock server ${me}`, 'lock-server', { managers, me, pairs }),
    );
    const petal = pairs.flatMap((ids, pair) =>
      ids.map((me, i) => deployment.addServer(`petal ${pair}${'ab'[i]}`, 'petal', { managers, me, pair })),
    );
    const watch = new LeaderWatch(deployment.world);
    return {
      servers: [...lockServers, ...petal],
      clients: Array.from({ length: clients }, (_, i) =>
        deployment.addClient(`workstation ${i}`, 'client', { managers, pairs }),
      ),
      roles: { 'lock-server': () => watch.leaderOf(lockServers), petal: () => known(petal[0], 'server of Petal') },
      warmUpMs: ELECTION_MS,
    };
  },
};
