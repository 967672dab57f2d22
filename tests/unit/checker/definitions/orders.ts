import type { History, Operation } from '../../../../src/checker/history.ts';
import { afterWrites, committedSets, type Precedes, readsFrom, type Store } from './executions.ts';

/** Papadimitriou 1979: the committed operations, run one at a time in some order, read what they read. */
export function isSerial(history: History, precedes: Precedes): boolean {
  const canRun = (left: readonly Operation[], store: Store): boolean =>
    left.length === 0 ||
    left.some((next, at) => {
      if (left.some((other) => precedes(other, next)) || !readsFrom(store, next)) return false;
      return canRun(left.toSpliced(at, 1), afterWrites(store, next));
    });
  return committedSets(history).some((committed) => canRun(committed, {}));
}

/**
 * Berenson et al. 1995: in some order of commits, each transaction reads the store as it was after an earlier commit,
 * and since then no other has written a key that it writes. Daudjee & Salem 2006: nor has one that precedes it committed.
 */
export function hasSnapshots(history: History, precedes: Precedes): boolean {
  const keysOf = ({ accesses }: Operation) => accesses.flatMap(({ op, key }) => (op === 'read' ? [] : [key]));
  const hasSnapshot = (next: Operation, done: readonly Operation[]): boolean => {
    if (readsFrom(done.reduce(afterWrites, {}), next)) return true;
    const last = done.at(-1);
    if (last === undefined || precedes(last, next)) return false;
    return !keysOf(last).some((key) => keysOf(next).includes(key)) && hasSnapshot(next, done.slice(0, -1));
  };
  const canRun = (left: readonly Operation[], done: readonly Operation[]): boolean =>
    left.length === 0 ||
    left.some((next, at) => {
      if (left.some((other) => precedes(other, next)) || !hasSnapshot(next, done)) return false;
      return canRun(left.toSpliced(at, 1), [...done, next]);
    });
  return committedSets(history).some((committed) => canRun(committed, []));
}
