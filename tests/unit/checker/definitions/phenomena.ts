import type { History, Operation, Value } from '../../../../src/checker/history.ts';
import { someChoice, someOrder } from './choices.ts';
import { afterWrites, committedSets, type Precedes } from './executions.ts';
import { isOverwritten, isPrefix, readsOf, type Step, sourcesOf, writesOf } from './versions.ts';

/**
 * Adya 1999, §3.2: PL-1 forbids G0, a cycle of write dependencies. PL-2 also forbids G1a (aborted reads), G1b
 * (intermediate reads) and G1c, a cycle of write and read dependencies.
 *
 * A graph has no cycle if its nodes have an order that all edges follow. So this tries every set of committed
 * transactions in every order, which is then also the order of the versions of each key.
 */
export function isFreeOf(phenomenon: 'G0' | 'G1', history: History, precedes: Precedes): boolean {
  const writes = writesOf(history);
  const reads = readsOf(history);

  function explains(order: readonly Operation[], read: Step): boolean {
    const isCommitted = ({ by }: Step) => order.includes(by);
    const isEarlier = ({ by }: Step) => order.indexOf(by) < order.indexOf(read.by);
    const isClean = (write: Step) =>
      write.by === read.by || (isCommitted(write) && !isOverwritten(write) && isEarlier(write));
    if (!Array.isArray(read.value)) {
      if (read.value === null) return true;
      // Elle's assumption: a transaction that reads a version and then writes the key makes a later version.
      const fits = (write: Step) =>
        !isOverwritten(read) || !isCommitted(write) || isOverwritten(write) || isClean(write);
      return sourcesOf(read, read.value, writes).some(phenomenon === 'G1' ? isClean : fits);
    }
    const appended = order.reduce(afterWrites, {})[read.key] ?? [];
    const sources = (read.value as Value[]).map((value) => sourcesOf(read, value, writes));
    return someChoice(sources, (shown) => {
      const committed = shown.filter(isCommitted).map(({ value }) => value);
      if (new Set(shown).size < shown.length || !isPrefix(committed, appended)) return false;
      return phenomenon === 'G0' || (shown.every(isCommitted) && shown.slice(-1).every(isClean));
    });
  }

  return committedSets(history).some((committed) =>
    someOrder(committed, precedes, (order) => reads.every((read) => explains(order, read))),
  );
}
