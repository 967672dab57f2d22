import type { FaultPlan } from '../fault-plan.ts';
import { leaderCut } from './leader-cut.ts';

const SLOW_PERCENT = 15;

/** A server with a slow clock believes in its lease for too long. That matters only when it cannot renew the lease. */
export const clockDrift: FaultPlan = {
  id: 'clock-drift',
  title: `the leader or primary cannot reach the other servers, and its clock runs ${SLOW_PERCENT} % slow`,
  kind: 'drift',
  inject(context) {
    const { target, cluster } = context;
    const rate = target.clock?.rate ?? 1;
    cluster.setClock(target, 1 - SLOW_PERCENT / 100);
    const heal = leaderCut.inject?.(context);
    return () => {
      heal?.();
      cluster.setClock(target, rate);
    };
  },
};
