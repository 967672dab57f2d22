import type { FaultPlan } from '../fault-plan.ts';

/** Cuts all links between the last site and the others. */
export const regionCut: FaultPlan = {
  id: 'region-cut',
  title: 'one site cannot reach the other sites',
  kind: 'partition',
  inject({ deployment, cluster }) {
    const inside = deployment.nodesAt(deployment.siteAt(-1));
    if (inside.length === 0 || inside.length === cluster.nodes.length) return null;
    cluster.partition(inside);
    return () => cluster.heal();
  },
};
