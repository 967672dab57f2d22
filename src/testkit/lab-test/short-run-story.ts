import { firstNames } from '../../base/first-names.ts';
import type { AnyFault } from '../../harness/faults/registry.ts';
import type { World } from '../../harness/world.ts';
import type { FinalPhase } from './final-phase.ts';
import { describeFault } from './observed-run/recorded-fault.ts';

const TOLD_FAULTS_MAX = 8;

/**
 * Follows a short run, and returns a function that tells what has happened in it. A run is told by its faults if they are
 * random, or if it omits some of those that its own story names.
 */
export function followShortRun(world: World): (phase: FinalPhase) => string {
  const faults: AnyFault[] = [];
  world.observers.add({ onFault: (fault, isRepair) => void (isRepair || faults.push(fault as AnyFault)) });
  return ({ story }) => {
    const isShrunk = Boolean(world.variation.omittedFaults?.length);
    if (story !== undefined && !isShrunk) return story;
    const told = firstNames(
      faults.map((fault) => describeFault(fault, world)),
      TOLD_FAULTS_MAX,
    ).join('; ');
    if (isShrunk) return told === '' ? 'it fails without any fault' : `shrunk to: ${told}`;
    return told === ''
      ? 'a random workload, in which no fault was injected'
      : `a random workload, with these faults: ${told}`;
  };
}
