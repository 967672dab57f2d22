import { type AnyFault, kindOf } from '../../harness/faults/registry.ts';
import type { World } from '../../harness/world.ts';
import { SHORT_RUN } from './failure.ts';

const TOLD_MAX = 8;

/** Follows a short run that omits faults, because its own story would still tell of them. @returns what tells the remaining ones. */
export function shrunkStory(world: World): () => string {
  const faults: AnyFault[] = [];
  world.observers.add({ onFault: (fault, isRepair) => void (isRepair || faults.push(fault as AnyFault)) });
  return () => {
    const all = faults.map((fault) => kindOf(fault).describe(fault, (id) => world.node(id).spec.name));
    const told = all.length > TOLD_MAX ? [...all.slice(0, TOLD_MAX), `${all.length - TOLD_MAX} more`] : all;
    return SHORT_RUN + (told.length === 0 ? 'it fails without any fault' : `shrunk to: ${told.join('; ')}`);
  };
}
