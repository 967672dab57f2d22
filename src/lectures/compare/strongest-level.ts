import type { History } from '../../checker/history.ts';
import type { Vocabulary } from '../../checker/level.ts';
import { LEVELS } from '../../checker/registry.ts';

/** Levels of which each implies the next one. */
const CHAIN = [
  'strict-serializability',
  'fifo-client-order',
  'sequential-consistency',
  'causal-plus',
  'causal-consistency',
] as const;
/** Steps of one check. A level that needs more counts as unknown, and a weaker one is shown. */
const MAX_STEPS = 200_000;

export type StrongestLevel = (typeof CHAIN)[number] | 'none';

/**
 * The strongest consistency that a history shows, whatever its system promises; `none` when it is not even causal.
 *
 * @param words the vocabulary of the history. Levels that do not take it are left out.
 * @param kept levels that the history is known to satisfy, and that need no second check.
 * @returns null when no level is about such histories.
 */
export function strongestLevelOf(
  history: History,
  words: readonly Vocabulary[],
  kept: readonly string[],
): StrongestLevel | null {
  const levels = CHAIN.flatMap((id) => LEVELS.filter((level) => level.id === id)).filter(({ takes }) =>
    words.every((word) => takes.includes(word)),
  );
  if (words.length === 0 || levels.length === 0) return null;
  const held = levels.find(
    (level) => kept.includes(level.id) || level.check(history, { maxSteps: MAX_STEPS }).outcome === 'ok',
  );
  return (held?.id as StrongestLevel | undefined) ?? 'none';
}

/** The weakest of several runs' levels. */
export function weakestOf(levels: readonly (StrongestLevel | null)[]): StrongestLevel | null {
  const rank = (level: StrongestLevel | null) => (level === null ? -1 : [...CHAIN, 'none'].indexOf(level));
  return levels.reduce((weakest, level) => (rank(level) > rank(weakest) ? level : weakest), null);
}
