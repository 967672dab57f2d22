import { known } from '../../base/assert.ts';
import { SERVER } from '../../harness/machine/machine.ts';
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
  severalSteps: 'never',
  programs: { module: 'gfs' },
  sizes: { of: 'chunkservers', usual: CHUNKSERVERS, all: [3, 5, 10, 20] },
  deploy(deployment, clients, size = CHUNKSERVERS) {
    const { sites, nextId: id } = deployment;
    const ids = Array.from({ length: size }, (_, i) => id + 1 + i);
    const site = deployment.siteAt(0);
    const options = { chunkservers: ids };
    const coordinator = deployment.add({ name: 'coordinator', program: 'coordinator', site, machine: SERVER, options });
    const chunkservers = ids.map((_, i) =>
      deployment.add({
        name: `chunkserver ${i}`,
        program: 'chunkserver',
        site: deployment.siteAt(i),
        machine: SERVER,
        options: { coordinator: id },
      }),
    );
    return {
      servers: [coordinator, ...chunkservers],
      clients: deployment.addClients(clients, (at) => {
        const isNear = (_: number, i: number) => i % sites.length === at;
        const near = ids.filter(isNear);
        return { coordinator: id, chunkservers: [...near, ...ids.filter((server) => !near.includes(server))] };
      }),
      perform: (client, request) => deployment.request(client, request),
      roles: { coordinator: () => coordinator, chunkserver: () => known(chunkservers[0], 'chunkserver') },
      warmUpMs: REPORTS_MS,
    };
  },
};
