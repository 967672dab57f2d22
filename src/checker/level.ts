import { type History, HistoryError } from './history.ts';
import type { CheckOptions, Verdict } from './verdict.ts';

/** The kinds of operations that a level may understand. */
export type Vocabulary = 'registers' | 'lists' | 'transactions' | 'watches' | 'version vectors';

/** A promise about what clients may see, with its check. `docs/reference/check.md` names the paper that defines it. */
export interface Level {
  /** The level's name on the command line. */
  readonly id: string;
  readonly title: string;
  /** The promise in one sentence. */
  readonly promise: string;
  readonly takes: readonly Vocabulary[];
  /** @throws HistoryError for a history that the level cannot judge. */
  check(history: History, options?: CheckOptions): Verdict;
}

/** @throws HistoryError when something is appended, or a list is read. */
export function refuseLists(history: History, level: string): History {
  for (const [place, { accesses }] of history.entries()) {
    for (const access of accesses) {
      const isList = access.op === 'append' || (access.op === 'read' && Array.isArray(access.value));
      if (isList)
        throw new HistoryError(
          place,
          `it uses ${access.key} as a list, but the check of ${level} supports only registers`,
        );
    }
  }
  return history;
}
