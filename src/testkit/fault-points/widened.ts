import type { ShortRuns } from '../lab-test/lab-test.ts';

/** A series that is new in edition 11. @param earlier the series that has its place in earlier editions, if any. */
export function widened(series: ShortRuns, earlier: ShortRuns = () => []): ShortRuns {
  return (random, behaviour) => (behaviour.hasWiderShortRuns ? series : earlier)(random, behaviour);
}
