import { known } from '../../../base/assert.ts';
import type { System } from '../system.ts';

const SERVERS = 3;
/** Number of servers of the configuration service, one at each site in turn. */
const MANAGERS = 3;
/** Time in which the configuration service elects its leader and grants the first leases, ms. */
const ELECTION_MS = 2_000;

/** @param roles positions of the replicas that have a role: 0 is the first one, which takes all writes, -1 the last one. */
function replicated(id: string, title: string, roles: Readonly<Record<string, number>>): System {
  return {
    id,
    title,
    claims: ['linearizability'],
    // Servers hold their data in memory, so that a power cut of all of them loses everything.
    tolerates: ['crash', 'crashes', 'partition', 'delivery', 'client-crash', 'drift'],
    steps: ['read', 'write'],
    programs: { module: 'chain' },
    sizes: { of: 'servers', usual: SERVERS, all: [2, 3, 5, 7] },
    deploy(deployment, clients, size = SERVERS) {
      const { world } = deployment;
      const servers = deployment.nextIds(size);
      const managers = deployment.nextIds(MANAGERS, size);
      const replicas = servers.map((me, i) =>
        deployment.addServer(`server ${i}`, 'replica', { managers, servers, scheme: id, me }, i),
      );
      const configurationService = managers.map((_, me) =>
        deployment.addServer(`manager ${me}`, 'configuration', { managers, servers, me }, me),
      );
      let configuration = { number: 0, nodes: servers };
      world.observers.add({
        onObserve(_node, _topic, value) {
          const next = JSON.parse(value) as typeof configuration;
          if (next.number > configuration.number) configuration = next;
        },
      });
      const nodeAt = (position: number) =>
        world.node(configuration.nodes.at(position) ?? known(configuration.nodes[0], 'node in the chain'));
      return {
        servers: [...replicas, ...configurationService],
        clients: deployment.addClients(clients, (client) => ({
          scheme: id,
          managers,
          servers,
          nearest: deployment.nearestFirst(servers, client),
        })),
        roles: Object.fromEntries(Object.entries(roles).map(([role, position]) => [role, () => nodeAt(position)])),
        warmUpMs: ELECTION_MS,
      };
    },
  };
}

const CHAIN = { head: 0, middle: 1, tail: -1 };

export const chain = replicated('chain', 'chain replication', CHAIN);
export const craq = replicated('craq', 'CRAQ: a chain that answers reads everywhere', CHAIN);
export const primaryBackup = replicated('primary-backup', 'primary/backup', { primary: 0, backup: -1 });
