import type { FaultPlan } from './fault-plan.ts';
import type { Topology } from './topology.ts';
import type { Workload } from './workload.ts';

/** The conditions for every system of a comparison. */
export interface RunPlan {
  workload: Workload;
  topology: Topology;
  faults: FaultPlan;
  /** The role of the server that the faults strike; absent for the one whose loss hurts most. */
  role?: string;
  seed: number;
  clients: number;
  /** Longest time in which clients make requests, ms of virtual time. Faults begin after a quarter of the load. */
  durationMs: number;
  /** Number of requests of all clients together; in an open loop about so many. */
  requests: number;
  /**
   * Open loop: the approximate number of requests that arrive per second, at random moments, however slow the system
   * is. Absent for a closed loop, in which every client makes its next request after the last answer.
   */
  ratePerS?: number;
  /** Size of the systems, in units of their own; absent for the usual size. */
  size?: number;
  /** After the load, measure the costs of requests, or with faults the recovery. */
  isProbed?: boolean;
  /**
   * No burst of requests precedes a fault. A burst finds more bugs, but its conflicts and queues would be most of what
   * the figures show.
   */
  isSteady?: boolean;
}

/** Virtual time in ms after which clients stop in a closed loop. */
const LONGEST_MS = 60_000;
/**
 * Usual length of a run, ms. It suffices for leases, elections and messages between regions, also while a fault lasts,
 * and leaves every system below its limit.
 */
export const USUAL_MS = 20_000;

/** The part of a plan that has to be chosen. The rest follows. */
export interface PlanChoice extends Omit<RunPlan, 'durationMs' | 'ratePerS'> {
  /** `max` for a closed loop; absent for the rate at which all requests arrive within the usual length of a run. */
  ratePerS?: number | 'max' | undefined;
}

export function planOf({ ratePerS, ...choice }: PlanChoice): RunPlan {
  if (ratePerS === 'max') return { ...choice, durationMs: LONGEST_MS };
  const rate = ratePerS ?? choice.requests / (USUAL_MS / 1_000);
  return { ...choice, durationMs: (choice.requests / rate) * 1_000, ratePerS: rate };
}

/** Tells whether every idle client makes a request just before a fault. In a closed loop, no client is idle. */
export function hasBursts({ faults, ratePerS, isSteady }: RunPlan): boolean {
  return faults.inject !== undefined && ratePerS !== undefined && !isSteady;
}

/**
 * The plan of the run that looks for bugs. It lasts at least as long as a usual run: if all clients are busy, they leave
 * a deposed leader together, and none of them reads from it later.
 */
export function burstPlanOf(plan: RunPlan): RunPlan {
  return plan.ratePerS === undefined || plan.durationMs < USUAL_MS ? planOf({ ...plan, ratePerS: undefined }) : plan;
}
