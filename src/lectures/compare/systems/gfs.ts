import { known } from '../../../base/assert.ts';
import type { System } from '../system.ts';

const CHUNKSERVERS = 5;
/** Time for the chunkservers to report, ms. */
const REPORTS_MS = 500;

export const gfs: System = {
  id: 'gfs',
  title: 'GFS',
  claims: ['record-append'],
  tolerates: ['crash', 'partition', 'delivery', 'power-cut', 'client-crash'],
  steps: ['read', 'append'],
  programs: { module: 'gfs' },
  sizes: { of: 'chunkservers', usual: CHUNKSERVERS, all: [3, 5, 10, 20] },
  deploy(deployment, clients, size = CHUNKSERVERS) {
    const { sites, nextId: id } = deployment;
    const ids = deployment.nextIds(size, 1);
    const coordinator = deployment.addServer('coordinator', 'coordinator', { chunkservers: ids });
    const chunkservers = ids.map((_, i) =>
      deployment.addServer(`chunkserver ${i}`, 'chunkserver', { coordinator: id }, i),
    );
    return {
      servers: [coordinator, ...chunkservers],
      clients: deployment.addClients(clients, (client) => {
        const near = ids.filter((_, i) => i % sites.length === client % sites.length);
        return { coordinator: id, chunkservers: [...near, ...ids.filter((server) => !near.includes(server))] };
      }),
      roles: { coordinator: () => coordinator, chunkserver: () => known(chunkservers[0], 'chunkserver') },
      warmUpMs: REPORTS_MS,
    };
  },
};
