import { assert } from '../base/assert.ts';
import { LABS } from '../labs/registry.ts';
import type { Parts } from '../sdk/scenario.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { Offer } from '../testkit/servers/playground.ts';

/** The parts that can have scenarios. */
export const OFFERED_PARTS: Readonly<Record<keyof Parts, Offer>> = Object.assign(
  {},
  ...LABS.map((lab) => lab.scenarios),
);

export function isOffered(part: string): part is keyof Parts {
  return Object.hasOwn(OFFERED_PARTS, part);
}

/** The offer for a scenario that has been loaded. */
export function offerFor(name: string): Offer {
  const part = partOf(name);
  assert(isOffered(part), `${part} can have scenarios`);
  return OFFERED_PARTS[part];
}
