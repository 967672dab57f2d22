import { known } from '../../base/assert.ts';
import { SERVER } from '../../harness/machine/machine.ts';
import type { System } from '../system.ts';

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
  severalSteps: 'never',
  programs: { module: 'spark' },
  sizes: { of: 'workers', usual: WORKERS, all: [1, 2, 4, 8] },
  deploy(deployment, clients, size = WORKERS) {
    const site = deployment.siteAt(0);
    const coordinator = deployment.nextId;
    const chunkservers = Array.from({ length: CHUNKSERVERS }, (_, i) => coordinator + 1 + i);
    const workers = Array.from({ length: size }, (_, i) => coordinator + 1 + CHUNKSERVERS + i);
    const files = { coordinator, chunkservers };
    const add = (name: string, program: string, options: unknown) =>
      deployment.add({ name, program, options, site, machine: SERVER });
    const gfs = [
      add('coordinator', 'coordinator', { chunkservers }),
      ...chunkservers.map((_, i) => add(`chunkserver ${i}`, 'chunkserver', { coordinator })),
    ];
    const workerNodes = workers.map((me, i) => add(`worker ${i}`, 'worker', { ...files, me }));
    const driver = add('driver', 'driver', { ...files, workers });
    return {
      servers: [...gfs, ...workerNodes, driver],
      clients: deployment.addClients(clients, () => ({ driver: driver.id })),
      perform: (client, request) => deployment.request(client, request),
      roles: {
        worker: () =>
          known(
            workerNodes.find(({ isAlive }) => isAlive),
            'worker that runs',
          ),
        driver: () => driver,
      },
      warmUpMs: REPORTS_MS,
    };
  },
};
