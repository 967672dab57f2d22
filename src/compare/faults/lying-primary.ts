import type { FaultPlan } from '../fault-plan.ts';

export const lyingPrimary: FaultPlan = {
  id: 'lying-primary',
  title: 'the primary returns wrong results, equivocates to its backups, and forges requests (PBFT)',
  kind: 'lies',
  inject({ system }) {
    return system.actions?.['lying-primary']?.() ?? null;
  },
};
