import type { FaultPlan } from '../fault-plan.ts';

export const attackerMajority: FaultPlan = {
  id: 'attacker-majority',
  title: 'an attacker with most of the hash power mines a secret chain, and then replaces the public one (Bitcoin)',
  kind: 'majority',
  inject({ system }) {
    return system.actions?.['attacker-majority']?.() ?? null;
  },
};
