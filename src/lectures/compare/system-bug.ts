import { loadReference } from '../../round/selfcheck/load-reference.ts';
import type { PlantedBug } from '../../round/selfcheck/planted-bug.ts';

/**
 * A bug planted in a system that `labs compare` runs. If the checker does not find the bug, the check of the broken
 * promise proves nothing.
 *
 * The patches name files relative to `reference/systems`, or relative to the submission's folder for a system that a
 * submission provides.
 */
export interface SystemBug extends PlantedBug {
  /** The system that has the bug. */
  readonly system: string;
  /** The promise that the bug breaks: a claim of the system. */
  readonly expected: string;
  /** The comparison in which the bug shows. */
  readonly shownBy: ShowingPlan;
}

/**
 * Ids of the workload, the topology and the fault plan, with the number of seeds that suffice. Without a fault and a rate,
 * clients are as busy as they can be.
 */
export interface ShowingPlan {
  readonly workload: string;
  readonly topology: string;
  readonly faults: string;
  readonly role?: string;
  readonly seeds: number;
  /** The first of these seeds; 1 by default. */
  readonly firstSeed?: number;
  readonly clients?: number;
  readonly requests?: number;
  readonly ratePerS?: number;
}

/** All planted bugs of systems, loaded from `reference/planted-bugs/systems`. */
export async function loadSystemBugs(): Promise<readonly SystemBug[]> {
  const { SYSTEM_BUGS } = await loadReference<{ SYSTEM_BUGS: readonly SystemBug[] }>(
    'planted-bugs',
    'systems',
    'index.ts',
  );
  return SYSTEM_BUGS;
}
