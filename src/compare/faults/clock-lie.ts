import type { FaultPlan } from '../fault-plan.ts';

/** Error of the clock in ms, far beyond the bound that any clock promises. */
const LIE_MS = 1_000;

/**
 * Breaks systems that rely on clocks. Their promise depends on the bound of the clock's error, and no system promises
 * anything beyond that bound.
 */
export const clockLie: FaultPlan = {
  id: 'clock-lie',
  title: `all clocks at one site are ${LIE_MS} ms behind`,
  kind: 'clocks',
  judgesAll: true,
  inject({ deployment, cluster }) {
    const liars = deployment.nodesAt(deployment.siteAt(-1));
    const move = (jumpMs: number) => {
      for (const node of liars) cluster.setClock(node, node.clock?.rate ?? 1, jumpMs);
    };
    move(-LIE_MS);
    return () => move(LIE_MS);
  },
};
