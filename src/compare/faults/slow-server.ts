import type { FaultPlan } from '../fault-plan.ts';

const SLOW_MS = 100;

/** A quorum goes on without a slow follower, but a chain waits for every server (lecture 10). */
export const slowServer: FaultPlan = {
  id: 'slow-server',
  title: `all messages from one server are delayed by ${SLOW_MS} ms`,
  kind: 'delivery',
  inject({ deployment, target, cluster }) {
    const delayBy = (extraMs: number): void => {
      for (const site of deployment.sites) {
        const [leastMs, mostMs] = deployment.topology.latencyMs(deployment.siteOf(target), site);
        cluster.changeLinks({ latencyMs: [leastMs + extraMs, mostMs + extraMs] }, target, deployment.nodesAt(site));
      }
    };
    delayBy(SLOW_MS);
    return () => delayBy(0);
  },
};
