import type { Least } from './require-minimum.ts';

/** The minimum of a test that has so many rounds, from that of one round. */
export function perRound(rounds: number, { faults = {}, ...counts }: Least): Least {
  const total = (least: Record<string, number>): Record<string, number> =>
    Object.fromEntries(Object.entries(least).map(([what, count]) => [what, rounds * count]));
  return { ...total(counts), faults: total(faults) };
}
