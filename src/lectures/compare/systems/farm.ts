import { known } from '../../../base/assert.ts';
import { RDMA_SERVER } from '../../../harness/machine/machine.ts';
import { RdmaFabric } from '../../../harness/network/rdma.ts';
import { firstAlive, type System } from '../system.ts';

/** Number of machines. Each is the primary of one region and a backup of two. */
const MACHINES = 6;
/** Number of replicas: a primary and two backups, which tolerate two failures. */
const REPLICAS = 3;

/** FaRM in one data centre, even if the topology has other sites, because FaRM does not replicate over distances. */
export const farm: System = {
  id: 'farm',
  title: 'FaRM',
  tradeOff: () => 'fast with RDMA and battery-backed RAM, but only within one data centre',
  claims: ['strict-serializability'],
  // Its leases last 20 ms. On a network that loses messages, machines are given up and admitted all the time.
  tolerates: ['crash', 'partition', 'delivery', 'power-cut'],
  steps: ['read', 'write', 'add'],
  severalSteps: 'always',
  programs: { module: 'farm' },
  // Every one of them holds a lease.
  clientNodes: 9,
  sizes: { of: 'machines', usual: MACHINES, all: [3, 6, 12, 24] },
  deploy(deployment, clients, size = MACHINES) {
    const fabric = new RdmaFabric(deployment.world);
    deployment.world.observers.add(fabric);
    const manager = deployment.nextId;
    const machines = deployment.nextIds(size, 1);
    const coordinators = deployment.nextIds(clients, 1 + size);
    const replicas = Array.from({ length: size }, (_, region) =>
      Array.from({ length: REPLICAS }, (_, i) => known(machines[(region + i) % size], 'machine')),
    );
    const add = (name: string, program: string, options: unknown) =>
      deployment.add(name, program, options, 0, RDMA_SERVER);
    const managerNode = add('manager', 'manager', { machines, coordinators, replicas });
    const servers = machines.map((me, i) => add(`machine ${i}`, 'machine', { me, manager }));
    return {
      servers,
      clients: coordinators.map((me, i) =>
        deployment.addClient(`client ${i}`, 'client', { me, manager, replicas }, 0, RDMA_SERVER),
      ),
      oneSided: () => ({ operations: fabric.reads + fabric.appends, bytes: fabric.bytes }),
      roles: { primary: () => firstAlive(servers), manager: () => managerNode },
      warmUpMs: 10,
    };
  },
};
