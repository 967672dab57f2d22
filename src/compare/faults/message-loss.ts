import type { FaultPlan } from '../fault-plan.ts';

export const messageLoss: FaultPlan = {
  id: 'message-loss',
  title: 'one request in ten and one reply in ten get lost; other requests are up to 26 ms late',
  kind: 'delivery',
  inject({ cluster }) {
    cluster.faults.inject({ kind: 'network-mode', isReliable: false });
    return () => cluster.faults.inject({ kind: 'network-mode', isReliable: true });
  },
};
