import type { FaultPlan } from '../fault-plan.ts';

/**
 * Cuts the leader off from the other servers, but not from clients. A leader that does not know of its successor may
 * answer clients with old values.
 */
export const leaderCut: FaultPlan = {
  id: 'leader-cut',
  title: 'the leader or primary cannot reach the other servers',
  kind: 'partition',
  inject({ system, target, cluster }) {
    const others = system.servers.filter((server) => server !== target);
    cluster.separate(target, others);
    return () => cluster.separate([target, ...others]);
  },
};
