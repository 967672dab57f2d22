import type { FaultPlan } from '../fault-plan.ts';

export const forkingServer: FaultPlan = {
  id: 'forking-server',
  title: 'the server hides one client and the others from each other, and later shows everything again (SUNDR)',
  kind: 'lies',
  inject({ system }) {
    return system.actions?.['forking-server']?.() ?? null;
  },
};
