import type { FaultPlan } from '../fault-plan.ts';

/** Cuts all links between the last site and the others. */
export const regionCut: FaultPlan = {
  id: 'region-cut',
  title: 'one site cannot reach the other sites',
  kind: 'partition',
  inject({ deployment, faults }) {
    const { world } = deployment;
    const all = world.nodes.map(({ id }) => id);
    const inside = deployment.nodesAt(deployment.siteAt(-1)).map(({ id }) => id);
    if (inside.length === 0 || inside.length === all.length) return null;
    faults.inject({ kind: 'partition', groups: [inside, all.filter((id) => !inside.includes(id))] });
    return () => faults.inject({ kind: 'partition', groups: [all] });
  },
};
