import { exp, log } from '../../base/portable-math.ts';
import type { RandomStream } from '../../base/random.ts';

/** Delays messages so that they arrive in another order than chance alone would have it. */
export interface Reordering {
  /** Extra delay of the next message from one node to another, ms. */
  delayMs(from: number, to: number): number;
}

/** A way of searching through the orders in which messages may arrive. */
export interface Strategy {
  name: string;
  description: string;
  create(random: RandomStream): Reordering;
}

/** Positions among a run's messages, as likely early as late in proportion: the length of a run is not known. */
export function changePoints(random: RandomStream, count: number, last: number): ReadonlySet<number> {
  return new Set(Array.from({ length: count }, () => Math.floor(exp(random.between(0, log(last))))));
}
