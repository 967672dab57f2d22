import { known } from '../../../base/assert.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { DeployedSystem, Deployment } from '../system.ts';

export interface ReplicatedMachine extends Pick<DeployedSystem, 'servers' | 'clients'> {
  /** The replica that has announced the highest round or view. */
  leader(): SimNode;
  follower(): SimNode;
}

/** Adds the replicas and clients of Paxos or PBFT, distributed over the sites in turn. */
export function addReplicatedMachine(deployment: Deployment, size: number, clients: number): ReplicatedMachine {
  const replicas = deployment.nextIds(size);
  const servers = replicas.map((me, i) => deployment.addServer(`replica ${i}`, 'replica', { me, replicas }, i));
  let latest = { number: 0, node: known(servers[0], 'first replica') };
  deployment.world.observers.add({
    onObserve(node, topic, value) {
      if (topic === 'leads' && Number(value) > latest.number) latest = { number: Number(value), node };
    },
  });
  return {
    servers,
    clients: deployment.addClients(clients, () => ({ me: deployment.nextId, replicas })),
    leader: () => latest.node,
    follower: () =>
      known(
        servers.findLast((node) => node !== latest.node),
        'second replica',
      ),
  };
}
