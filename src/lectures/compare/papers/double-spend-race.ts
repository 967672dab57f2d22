import { log } from '../../../base/portable-math.ts';
import { RandomStream } from '../../../base/random.ts';
import { exponential } from '../../../harness/machine/hash-power.ts';

export interface Race {
  /** The attacker's share of the hash power, below one half. */
  q: number;
  /** Number of blocks for which the payee waits. */
  z: number;
  /** Nakamoto's assumption that the honest blocks take exactly the average time. */
  isPunctual: boolean;
}

const SEED = 6824;

/** The share of simulated races that the attacker wins. */
export function doubleSpendShare(race: Race, races: number): number {
  const random = new RandomStream(SEED, `double spend ${race.q} ${race.z} ${race.isPunctual}`);
  let wins = 0;
  for (let i = 0; i < races; i++) if (attackerWins(race, random)) wins++;
  return wins / races;
}

/**
 * Simulates a race in which both sides find blocks as the harness grants them: after exponentially distributed times,
 * in proportion to their power.
 */
function attackerWins({ q, z, isPunctual }: Race, random: RandomStream): boolean {
  // From this far behind, the attacker would catch up once in ten thousand times.
  const hopeless = Math.ceil(log(1e-4) / log(q / (1 - q)));
  let honest = 0;
  let secret = 0;
  let shippedAtMs = isPunctual ? z / (1 - q) : Infinity;
  let nextSecretMs = exponential(random, 1 / q);
  let nextHonestMs = isPunctual ? shippedAtMs : exponential(random, 1 / (1 - q));
  for (;;) {
    if (nextSecretMs < nextHonestMs) {
      secret++;
      nextSecretMs += exponential(random, 1 / q);
    } else {
      if (isPunctual && honest === 0) honest = z;
      else honest++;
      if (honest === z) shippedAtMs = nextHonestMs;
      nextHonestMs += exponential(random, 1 / (1 - q));
    }
    if (honest >= z && secret >= honest && nextSecretMs > shippedAtMs) return true;
    if (honest >= z && honest - secret > hopeless) return false;
  }
}
