import { known } from '../../base/assert.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { FaultPlan } from '../fault-plan.ts';

/**
 * Leaves a client on the side of the cut-off leader. A system with two leaders answers it from the old one, with old
 * values or with writes that are lost (lecture 4, split brain).
 */
export const strandedClient: FaultPlan = {
  id: 'stranded-client',
  title: 'the leader or primary, and one client, can reach only each other',
  kind: 'partition',
  inject({ deployment, system, target, cluster }) {
    const isNear = (client: SimNode) => deployment.siteOf(client) === deployment.siteOf(target);
    const client = system.clients.find(isNear) ?? known(system.clients[0], 'client');
    cluster.partition([target, client]);
    return () => cluster.heal();
  },
};
