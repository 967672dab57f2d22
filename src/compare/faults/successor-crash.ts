import type { FaultPlan } from '../fault-plan.ts';

/** Time for a system to find a successor, ms. */
const SUCCESSION_MS = 2_000;

/**
 * Two of three replicas are gone. A majority cannot be reached any more, but the last replica can go on (lecture 10).
 * Where nobody succeeds the first server, as a lone coordinator (lecture 11), a server of the next role crashes.
 */
export const successorCrash: FaultPlan = {
  id: 'successor-crash',
  title: 'the leader or primary crashes, and two seconds later its successor; both restart',
  kind: 'crashes',
  inject({ deployment, system, target, cluster }) {
    const crashed = [target];
    cluster.crash(target);
    const second = deployment.world.scheduler.scheduleTask(SUCCESSION_MS, () => {
      const successor = Object.values(system.roles)
        .map((role) => role())
        .find((node) => node !== target);
      if (successor === undefined) return;
      crashed.push(successor);
      cluster.crash(successor);
    });
    return () => {
      second.isCancelled = true;
      cluster.restart(...crashed);
    };
  },
};
