import type { Host } from '../../harness/nodes/host.ts';
import { World } from '../../harness/world.ts';
import { hostFor } from '../../languages/hosts.ts';
import { RunDriver } from './run-driver.ts';
import type { RunPlan } from './run-plan.ts';
import { Deployment, type System } from './system.ts';
import type { SystemRun } from './system-run.ts';
import type { Topology } from './topology.ts';

/** Events within one virtual millisecond beyond which time stands still. A million requests per second take fewer. */
const EVENTS_PER_MS_MAX = 500_000;
/** Number of clients that look for data which a fault has taken away. Their writes reach every shard. */
const PROBING_CLIENTS = 24;

/**
 * Runs one system under a workload.
 *
 * @param onProgress is called before every event.
 * @throws BudgetExceeded when the system never gets through the set-up, or lets no time pass.
 */
export function runSystem(system: System, plan: RunPlan, host: Host, onProgress?: () => void): Promise<SystemRun> {
  const driver = driverOf(system, plan, host, onProgress);
  return driver.world.run(() => Promise.race([driver.run(), driver.failure]));
}

/**
 * Injects the plan's fault into a system without load, and returns the time until writes succeed again; null if they never
 * do. The run under load cannot tell, because its next request may come much later than the recovery.
 */
export function runRecovery(
  system: System,
  plan: RunPlan,
  host: Host,
  onProgress?: () => void,
): Promise<number | null> {
  const driver = driverOf(system, { ...plan, clients: PROBING_CLIENTS, isSteady: true }, host, onProgress);
  return driver.world.run(() => Promise.race([driver.recover(), driver.failure]));
}

function driverOf(system: System, plan: RunPlan, host: Host, onProgress?: () => void): RunDriver {
  const world = new World({
    seed: plan.seed,
    host,
    limits: { virtualMs: Infinity, eventsPerMs: EVENTS_PER_MS_MAX, bytes: Infinity, heldBytes: Infinity },
    onProgress(): void {
      onProgress?.();
      driver.stopIfSpinning();
    },
  });
  const load = loadOf(system, plan);
  const deployment = new Deployment(world, plan.topology);
  const deployed = system.deploy(deployment, Math.min(load.clients, system.clientNodes ?? Infinity), plan.size);
  deployment.resendPackets();
  deployment.bootAll();
  const scale = system.timeScale ?? 1;
  const driver: RunDriver = new RunDriver(deployment, deployed, scaled(load, scale), scale);
  return driver;
}

/** The plan with as many clients and requests as a system can have in it. The length of the run stays the same. */
function loadOf({ load }: System, plan: RunPlan): RunPlan {
  if (load === undefined) return plan;
  const clients = Math.min(plan.clients, load.clientsMax);
  const requests = Math.min(plan.requests, load.requestsMax);
  if (plan.ratePerS === undefined) return { ...plan, clients, requests };
  return { ...plan, clients, requests, ratePerS: (plan.ratePerS * requests) / plan.requests };
}

/** The same plan with all times multiplied. */
function scaled(plan: RunPlan, scale: number): RunPlan {
  const { durationMs, ratePerS } = plan;
  return { ...plan, durationMs: durationMs * scale, ...(ratePerS !== undefined && { ratePerS: ratePerS / scale }) };
}

/** The names of a system's roles. Only a deployed system has them, so this deploys it in a world that never runs. */
export function rolesOf(system: System, topology: Topology): string[] {
  const host = hostFor({ code: '', fileName: '' });
  try {
    return Object.keys(system.deploy(new Deployment(new World({ seed: 0, host }), topology), 1).roles);
  } finally {
    host.close();
  }
}
