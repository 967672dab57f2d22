import type { FaultPlan } from '../fault-plan.ts';

export const primaryCrash: FaultPlan = {
  id: 'primary-crash',
  title: 'the leader or primary crashes, and restarts',
  kind: 'crash',
  inject({ target, cluster }) {
    cluster.crash(target);
    return () => cluster.restart(target);
  },
};
