import { known } from '../../base/assert.ts';
import { SERVER } from '../../harness/machine/machine.ts';
import type { System } from '../system.ts';

const WORKERS = 4;

/** Ray in one data centre. */
export const ray: System = {
  id: 'ray',
  title: 'Ray: futures with owners',
  claims: ['batch-job'],
  tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut'],
  steps: ['call batch-job'],
  severalSteps: 'never',
  programs: { module: 'ray' },
  deploy(deployment, clients) {
    const workers = Array.from({ length: WORKERS }, (_, i) => deployment.nextId + i);
    const add = (name: string) =>
      deployment.add({
        name,
        program: 'worker',
        options: { me: deployment.nextId, workers },
        site: deployment.siteAt(0),
        machine: SERVER,
      });
    const nodes = workers.map((_, i) => add(`worker ${i}`));
    const driver = add('driver');
    return {
      servers: [...nodes, driver],
      clients: deployment.addClients(clients, () => ({ driver: driver.id })),
      perform: (client, request) => deployment.request(client, request),
      roles: { worker: () => known(nodes.find(({ isAlive }) => isAlive) ?? nodes[0], 'worker'), driver: () => driver },
      warmUpMs: 0,
    };
  },
};
