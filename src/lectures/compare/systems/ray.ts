import { firstAlive, type System } from '../system.ts';

const WORKERS = 4;

/** Ray in one data centre. */
export const ray: System = {
  id: 'ray',
  title: 'Ray: futures with owners',
  claims: ['batch-job'],
  tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut'],
  steps: ['call batch-job'],
  programs: { module: 'ray' },
  deploy(deployment, clients) {
    const workers = deployment.nextIds(WORKERS);
    const add = (name: string) => deployment.addServer(name, 'worker', { me: deployment.nextId, workers });
    const nodes = workers.map((_, i) => add(`worker ${i}`));
    const driver = add('driver');
    return {
      servers: [...nodes, driver],
      clients: deployment.addClients(clients, () => ({ driver: driver.id })),
      roles: { worker: () => firstAlive(nodes), driver: () => driver },
    };
  },
};
