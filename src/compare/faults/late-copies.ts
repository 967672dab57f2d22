import type { FaultPlan } from '../fault-plan.ts';

/** Delays of late requests and of second copies, ms. */
const LATE_MS = [50, 1_500] as const;

export const lateCopies: FaultPlan = {
  id: 'late-copies',
  title: `one request in ten arrives up to ${LATE_MS[1]} ms late, and one in ten arrives twice`,
  kind: 'delivery',
  inject({ cluster }) {
    const change = (share: number) =>
      cluster.changeLinks({
        holdProbability: share,
        holdDelayMs: LATE_MS,
        duplicateProbability: share,
        duplicateDelayMs: LATE_MS,
      });
    change(0.1);
    return () => change(0);
  },
};
