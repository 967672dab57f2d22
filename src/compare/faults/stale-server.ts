import type { FaultPlan } from '../fault-plan.ts';

export const staleServer: FaultPlan = {
  id: 'stale-server',
  title: 'the server shows one client a stale state, without the client’s last operation (SUNDR)',
  kind: 'lies',
  inject({ system }) {
    return system.actions?.['stale-server']?.() ?? null;
  },
};
