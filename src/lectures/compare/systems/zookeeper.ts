import { known } from '../../../base/assert.ts';
import { ELECTION_MS, LeaderWatch } from '../leader-watch.ts';
import type { System } from '../system.ts';

const SERVERS = 3;
/** Longer than any fault of the plans: a client that is cut off keeps its session. */
const SESSION_TIMEOUT_MS = 10_000;

export const zooKeeper: System = {
  id: 'zookeeper',
  title: 'ZooKeeper',
  claims: ['fifo-client-order', 'watches-first'],
  tolerates: ['crash', 'partition', 'delivery', 'power-cut', 'drift'],
  steps: ['read', 'write', 'add', 'create', 'watch', 'sync'],
  severalSteps: 'reads',
  programs: { module: 'zookeeper' },
  sizes: { of: 'servers', usual: SERVERS, all: [3, 5, 7] },
  deploy(deployment, clients, size = SERVERS) {
    const { sites, world } = deployment;
    const ensemble = deployment.nextIds(size);
    const servers = ensemble.map((_, me) => deployment.addServer(`server ${me}`, 'server', { me, ensemble }, me));
    const watch = new LeaderWatch(world);
    return {
      servers,
      clients: deployment.addClients(clients, (client) => {
        const local = ensemble.filter((_, me) => me % sites.length === client % sites.length);
        const own = known(local[Math.floor(client / sites.length) % local.length], 'server at the site');
        return { servers: [own, ...ensemble.filter((id) => id !== own)], sessionTimeoutMs: SESSION_TIMEOUT_MS };
      }),
      async perform(node, request) {
        const outcome = await deployment.request(node, request);
        // A session that has expired takes the outcome with it.
        return outcome === undefined || 'error' in outcome ? undefined : outcome;
      },
      leaders: () => watch.leadersAmong(servers),
      roles: {
        leader: () => watch.leaderOf(servers),
        follower: () =>
          known(
            servers.find((server) => server !== watch.leaderOf(servers)),
            'follower',
          ),
      },
      warmUpMs: ELECTION_MS,
    };
  },
};
