import type { BlockTree } from './block-tree.ts';
import type { Measured } from './measurements.ts';
import type { Costs } from './probe.ts';

export interface SystemRun {
  /** Requests before the measured ones. They are part of the history, not of the figures. */
  setUp: Measured[];
  measured: Measured[];
  /** The reads of a client at each site after the end. They are part of the history, not of the figures. */
  finalReads: Measured[];
  /** Time of the first request, on the clock of `measured`. */
  startMs: number;
  /** Time at which the clients stopped, on the clock of `measured`. */
  endMs: number;
  /**
   * Times at which faults were injected and ended, on the clock of `measured`; null without faults, also when the plan
   * has found nothing to disturb.
   */
  faultPeriodMs: readonly [number, number] | null;
  /** Time from the first request to the last answer. */
  durationMs: number;
  messages: number;
  bytes: number;
  diskWrites: number;
  /** CPU time of the busiest machine. */
  busiestCpuMs: number;
  /** The useless work for which the run was stopped early, in words; null for a run that went to its end. */
  spinning: string | null;
  digest: string;
  setting: Setting;
  /** Null with faults, and unless the plan is probed. */
  costs: Costs | null;
  /** The blocks of a system with a chain, after a fault. */
  chain: BlockTree | null;
}

/** The machines and the load that a system really had. They differ from the plan where its nature demands that. */
export interface Setting {
  servers: number;
  serverSites: readonly string[];
  clientSites: readonly string[];
  /** The site of each group's leader when the load began; empty if there is none, or if the seeds differ in that. */
  leaderSites: readonly string[];
  /** Time in which the clients made requests. */
  loadMs: number;
}
