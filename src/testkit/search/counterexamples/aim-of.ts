import { RandomStream } from '../../../base/random.ts';

/** The share of the seeds that have an aim. */
const AIMED_SHARE = 0.6;

/**
 * The premise at which a run of the search aims its first round; undefined for a run that begins with random faults. It
 * follows from the seed, so a scheduler steers by its choice of seeds, and a token needs nothing more.
 */
export function aimOf<Premise>(seed: number | string, premises: readonly Premise[]): Premise | undefined {
  const random = new RandomStream(seed, 'aim');
  return premises.length > 0 && random.chance(AIMED_SHARE) ? random.pick(premises) : undefined;
}
