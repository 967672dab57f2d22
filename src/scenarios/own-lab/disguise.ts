import type { SimNode } from '../../harness/nodes/sim-node.ts';
import type { Variation } from '../../harness/variation.ts';

/** Gives the state that a lab sees for the one that a node has. */
export type Disguise = (node: SimNode, state: string) => string;

/** The states of a student who takes a shortcut: always the first one, or with other names for all fields. */
export function disguiseFor({ shortcut }: Variation): Disguise {
  if (shortcut?.kind === 'other-names') return (_, state) => JSON.stringify(JSON.parse(state, renamed));
  if (shortcut?.kind !== 'constant-state') return (_, state) => state;
  const first = new Map<SimNode, string>();
  return (node, state) => first.getOrInsert(node, state);
}

function renamed(_: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [`my_${name}`, field]));
}
