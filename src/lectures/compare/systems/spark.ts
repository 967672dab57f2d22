import { firstAlive, type System } from '../system.ts';

const WORKERS = 4;
const CHUNKSERVERS = 3;
/** Time for the chunkservers to report, ms. */
const REPORTS_MS = 500;

/** Spark in one data centre, with its files in GFS. */
export const spark: System = {
  id: 'spark',
  title: 'Spark on GFS',
  claims: ['batch-job'],
  tolerates: ['crash', 'crashes', 'partition', 'delivery', 'power-cut'],
  steps: ['call batch-job'],
  programs: { module: 'spark' },
  sizes: { of: 'workers', usual: WORKERS, all: [1, 2, 4, 8] },
  deploy(deployment, clients, size = WORKERS) {
    const coordinator = deployment.nextId;
    const chunkservers = deployment.nextIds(CHUNKSERVERS, 1);
    const workers = deployment.nextIds(size, 1 + CHUNKSERVERS);
    const files = { coordinator, chunkservers };
    const gfs = [
      deployment.addServer('coordinator', 'coordinator', { chunkservers }),
      ...chunkservers.map((_, i) => deployment.addServer(`chunkserver ${i}`, 'chunkserver', { coordinator })),
    ];
    const workerNodes = workers.map((me, i) => deployment.addServer(`worker ${i}`, 'worker', { ...files, me }));
    const driver = deployment.addServer('driver', 'driver', { ...files, workers });
    return {
      servers: [...gfs, ...workerNodes, driver],
      clients: deployment.addClients(clients, () => ({ driver: driver.id })),
      roles: { worker: () => firstAlive(workerNodes), driver: () => driver },
      warmUpMs: REPORTS_MS,
    };
  },
};
