import { groupsOf } from '../../base/group-by.ts';
import type { AnyFault } from '../../harness/faults/registry.ts';
import type { World } from '../../harness/world.ts';
import type { FinalPhase } from './final-phase.ts';
import { describeFault } from './observed-run/recorded-fault.ts';

/** Two rows of a window. The first fault is told even if it is longer. */
const TOLD_CHARS_MAX = 150;
/** Such as `server 0, server 1, server 2`. */
const NODES_OF_ONE_KIND = /\b([a-z]+) \d+(?:, \1 \d+)+\b/g;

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
    const told = foldFaults(faults.map((fault) => describeFault(fault, world)));
    if (isShrunk) return told === '' ? 'it fails without any fault' : `it fails with only these faults: ${told}`;
    return told === ''
      ? 'a random workload, in which no fault was injected'
      : `a random workload, with these faults: ${told}`;
  };
}

/** Tells each fault once, with its nodes in few words, and counts those for which there is no room. */
export function foldFaults(faults: readonly string[]): string {
  const told: string[] = [];
  let untold = faults.length;
  for (const same of groupsOf(faults, (fault) => fault)) {
    const text = `${withRanges(same[0])}${same.length > 1 ? ` (${same.length} times)` : ''}`;
    if (told.length > 0 && [...told, text].join('; ').length > TOLD_CHARS_MAX) break;
    told.push(text);
    untold -= same.length;
  }
  return [...told, ...(untold > 0 ? [`and ${untold} more`] : [])].join('; ');
}

/** `server 0, server 1, server 2, server 4` → `server 0–2, 4` */
function withRanges(text: string): string {
  return text.replaceAll(NODES_OF_ONE_KIND, (list, kind: string) => {
    const numbers = list.split(', ').map((name) => Number(name.slice(kind.length)));
    const ends = numbers.flatMap((number, at) => {
      const isInside = numbers[at - 1] === number - 1 && numbers[at + 1] === number + 1;
      return isInside ? '–' : `${number}`;
    });
    return `${kind} ${ends.join(', ').replaceAll(/(?:, –)+, /g, '–')}`;
  });
}
