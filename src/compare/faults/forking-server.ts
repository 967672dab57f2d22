import type { FaultPlan } from '../fault-plan.ts';

export const forkingServer: FaultPlan = {
  id: 'forking-server',
  title: 'the server forks one client’s view from the others’, then merges it (SUNDR)',
  kind: 'lies',
  inject({ system }) {
    return system.actions?.['forking-server']?.() ?? null;
  },
};
