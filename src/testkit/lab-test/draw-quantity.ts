import type { RandomStream } from '../../base/random.ts';
import type { Quantity, Variation } from '../../harness/variation.ts';

/** A whole number from a range, in which 1 to 10 is about as likely as 10 to 100. `labs shrink` makes it smaller. */
export function drawQuantity(
  random: RandomStream,
  { workload }: Variation,
  quantity: Quantity,
  [least, most]: readonly [number, number],
): number {
  // Only exact arithmetic is the same in every version of Node, so this doubles, and takes no logarithm.
  const bounds = [least];
  for (let bound = 2 * least + 1; bound < most; bound = 2 * bound + 1) bounds.push(bound);
  const from = random.pick(bounds);
  const drawn = random.int(from, Math.min(most, 2 * from + 1));
  return least + Math.floor((drawn - least) * (workload?.[quantity] ?? 1));
}
