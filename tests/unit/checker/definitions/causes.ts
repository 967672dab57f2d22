import type { History, Operation } from '../../../../src/checker/history.ts';
import { someChoice, someOrder } from './choices.ts';
import { afterWrites, bySession, committedSets, readsFrom } from './executions.ts';
import { readsOf, sourcesOf, writesOf } from './versions.ts';

/**
 * Bouajjani et al. 2017, §3: causes are the order of each client, and each write before its reads. CC: the past of each
 * operation has an order that respects causes and explains its reads. CCv: one order serves all operations.
 */
export function isCausal(history: History, model: 'CC' | 'CCv'): boolean {
  return committedSets(history).some((committed) => {
    const reads = readsOf(committed);
    const writes = writesOf(committed);
    const writers = reads.map((read) => [
      ...(read.value === null ? [read.by] : []),
      ...sourcesOf(read, read.value, writes).map(({ by }) => by),
    ]);
    return someChoice(writers, (chosen) => {
      const causes = (a: Operation, b: Operation) =>
        bySession(a, b) || (a !== b && reads.some(({ by }, at) => by === b && chosen[at] === a));
      if (!someOrder(committed, causes, () => true)) return false;
      const isPast = (a: Operation, b: Operation): boolean =>
        causes(a, b) || committed.some((between) => causes(between, b) && isPast(a, between));
      const explains = (order: readonly Operation[], operation: Operation) =>
        readsFrom(order.filter((other) => isPast(other, operation)).reduce(afterWrites, {}), operation);
      return model === 'CC'
        ? committed.every((operation) => someOrder(committed, causes, (order) => explains(order, operation)))
        : someOrder(committed, causes, (order) => committed.every((operation) => explains(order, operation)));
    });
  });
}
