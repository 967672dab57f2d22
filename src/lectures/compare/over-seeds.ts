import { createHash } from 'node:crypto';
import { assert, known } from '../../base/assert.ts';
import type { ComparedSystem } from './comparison.ts';
import type { Staleness } from './staleness.ts';
import { weakestOf } from './strongest-level.ts';

const VERDICTS = ['none', 'ok', 'unknown', 'illegal'] as const;

/**
 * Combines a system's runs on several seeds into one row. The verdict is the worst one, with the seed of the first run
 * that has it. Every figure is the median.
 */
export function overSeeds(runs: readonly { seed: number; result: ComparedSystem }[]): ComparedSystem {
  const [first] = runs;
  assert(first !== undefined, 'a comparison has at least one seed');
  if (runs.length === 1) return first.result;
  const rank = ({ verdict }: ComparedSystem) => VERDICTS.indexOf(verdict);
  const worst = runs.reduce((least, run) => (rank(run.result) > rank(least.result) ? run : least));
  const { claims, verdict, broken, lostUnpromised, reason } = worst.result;
  const results = runs.map(({ result }) => result);
  const medians = mediansOf(results);
  const { setting, answersOverTime } = first.result;
  const haveSameLeaders = results.every((each) => each.setting.leaderSites.join() === setting.leaderSites.join());
  return {
    ...medians,
    claims,
    verdict,
    broken,
    lostUnpromised,
    reason: reason === null ? null : `seed ${worst.seed}: ${reason}`,
    seen: weakestOf(results.map(({ seen }) => seen)),
    staleReads: worstStaleness(results),
    availability: medians.availabilityUnknown === null ? medians.availability : null,
    answersOverTime,
    setting: { ...setting, leaderSites: haveSameLeaders ? setting.leaderSites : [] },
    chain: worst.result.chain,
    digest: createHash('sha256')
      .update(results.map((result) => result.digest).join())
      .digest('hex'),
  };
}

/** The greatest share and the greatest age of all runs. */
function worstStaleness(results: readonly ComparedSystem[]): Staleness | null {
  const all = results.flatMap(({ staleReads }) => staleReads ?? []);
  if (all.length === 0) return null;
  return {
    share: Math.max(...all.map(({ share }) => share)),
    longestMs: Math.max(...all.map(({ longestMs }) => longestMs)),
  };
}

/**
 * Combines values of one shape, member by member. Numbers give their median, the lower of two middle values. Of texts and
 * lists, the first one stays. A null counts only if there is nothing else.
 */
function mediansOf<T>(values: readonly T[]): T {
  const present = values.filter((value) => value !== null);
  const [first = null] = present;
  if (typeof first === 'number')
    return known(present.sort((a, b) => Number(a) - Number(b))[Math.ceil(present.length / 2) - 1], 'median');
  if (typeof first !== 'object' || first === null || Array.isArray(first)) return first as T;
  const keys = Object.keys(first) as (keyof T)[];
  return Object.fromEntries(keys.map((key) => [key, mediansOf(present.map((value: T) => value[key]))])) as T;
}
