import type { FaultPlan } from './fault-plan.ts';
import { FAULT_PLANS } from './faults/registry.ts';
import type { System } from './system.ts';

/** Stands for every plan that a system tolerates, each in a run of its own. */
export const ALL_FAULTS: FaultPlan = {
  id: 'all',
  title: 'all faults that the system tolerates, one after the other',
  inject: () => null,
};

export function plansFor({ tolerates }: System, faults: FaultPlan): readonly FaultPlan[] {
  if (faults !== ALL_FAULTS) return [faults];
  return FAULT_PLANS.filter(({ kind }) => kind === undefined || tolerates.includes(kind));
}
