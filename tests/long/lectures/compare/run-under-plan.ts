import { VmHost } from '../../../../src/languages/typescript/vm-host.ts';
import { bundleSystem } from '../../../../src/lectures/compare/bundle-system.ts';
import { type ComparedSystem, compareSystem } from '../../../../src/lectures/compare/comparison.ts';
import { FAULT_PLANS } from '../../../../src/lectures/compare/fault-plans.ts';
import { planOf } from '../../../../src/lectures/compare/run-plan.ts';
import { runSystem } from '../../../../src/lectures/compare/run-system.ts';
import { SYSTEMS } from '../../../../src/lectures/compare/systems/registry.ts';
import { TOPOLOGIES } from '../../../../src/lectures/compare/topology.ts';
import { WORKLOADS } from '../../../../src/lectures/compare/workloads/registry.ts';
import type { SourcePatch } from '../../../../src/runner/submission/source-patch.ts';

export interface PlanNames {
  workload: string;
  topology: string;
  faults: string;
  seed: number;
  clients?: number;
  requests?: number;
}

/** Runs a reference system as `labs compare` does, and returns its row. The system may have a planted bug. */
export async function runUnderPlan(
  id: string,
  { workload, topology, faults, seed, clients = 9, requests = 1_000 }: PlanNames,
  patches: readonly SourcePatch[] = [],
): Promise<ComparedSystem> {
  const system = named(SYSTEMS, id);
  const { module } = system.programs as { module: string };
  const host = new VmHost(await bundleSystem(module, patches));
  const conditions = {
    workload: named(WORKLOADS, workload),
    topology: named(TOPOLOGIES, topology),
    faults: named(FAULT_PLANS, faults),
  };
  const ratePerS = conditions.faults.inject === undefined ? 'max' : undefined;
  try {
    const run = await runSystem(system, planOf({ ...conditions, seed, clients, requests, ratePerS }), host);
    return compareSystem(system, conditions, run);
  } finally {
    host.close();
  }
}

function named<T extends { id: string }>(all: readonly T[], id: string): T {
  const found = all.find((each) => each.id === id);
  if (found === undefined) throw new Error(`there is no '${id}'`);
  return found;
}
