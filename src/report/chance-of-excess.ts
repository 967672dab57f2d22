import { exp, log } from '../base/portable-math.ts';
import type { RunCounts } from './base-schema.ts';

/** If both sides fail equally often, one look at their counts blames the change at most this often. */
export const SIGNIFICANCE = 0.01;

/** The chance that at least so many of all failures fall on the change's runs: Fisher's exact test, one-sided. */
export function chanceOfExcess(change: RunCounts, base: RunCounts): number {
  const failed = change.failed + base.failed;
  const ways = logChoose(change.runs, change.failed) + logChoose(base.runs, base.failed);
  let logChance = ways - logChoose(change.runs + base.runs, failed);
  let chance = 0;
  for (let own = change.failed; own <= Math.min(failed, change.runs); own++) {
    chance += exp(logChance);
    // The next term moves one failure from the base to the change.
    const others = failed - own;
    logChance += log(((change.runs - own) * others) / ((own + 1) * (base.runs - others + 1)));
  }
  return chance;
}

function logChoose(n: number, k: number): number {
  let sum = 0;
  for (let i = 0; i < k; i++) sum += log((n - i) / (i + 1));
  return sum;
}
