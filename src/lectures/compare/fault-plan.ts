import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Cluster } from '../../testkit/servers/cluster.ts';
import type { DeployedSystem, Deployment, FaultClass } from './system.ts';

export interface FaultContext {
  deployment: Deployment;
  system: DeployedSystem;
  /** The server that plays the role of {@link RunPlan.role}. */
  target: SimNode;
  cluster: Cluster;
  /** Number of times that the plan has struck before in this run. */
  strike: number;
}

/** Tells whether a plan takes servers away, so that a system has to recover. */
export function isOutage({ kind }: FaultPlan): boolean {
  return kind === 'crash' || kind === 'crashes' || kind === 'partition' || kind === 'power-cut';
}

/** The faults during a comparison, the same for every system. */
export interface FaultPlan {
  id: string;
  title: string;
  /** The kind of the faults; absent for a plan without faults. */
  kind?: FaultClass;
  /** Judge even the systems that do not promise to tolerate this fault, to show the consequences. */
  judgesAll?: true;
  /** The faults last a second, and strike again every three seconds, when the system has just repaired itself. */
  strikesAgain?: true;
  /**
   * Injects the faults, and returns a function that ends them; null when the plan finds nothing of the system to disturb.
   * Absent for a plan without faults. The share of requests that succeed in between is the system's availability.
   */
  inject?(context: FaultContext): (() => void) | null;
}
