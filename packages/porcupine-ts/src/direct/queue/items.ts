import type { Finding } from '../../verdict/finding.ts';
import { dequeuedTwice, notEmpty, notEnqueued } from './findings.ts';
import type { Item } from './item.ts';
import type { QueueHistory } from './queue-history.ts';

const NEVER = Number.POSITIVE_INFINITY;
const NONE = -1;

/**
 * Pairs each enqueue with its dequeue. The result is sorted by `entersBy`.
 *
 * A pending enqueue whose item nobody returned did not happen. Other such items go to the dequeues with unknown outputs:
 * the item that was acknowledged first goes to the dequeue that was called first. No other choice is better, because an
 * item is only in the way of operations that follow its acknowledgement, and only until its dequeue is called.
 */
export function itemsOf(history: QueueHistory): Item[] | Finding {
  const { enqueues, dequeues, unknownDequeues, callAt, returnAt } = history;
  const dequeueOf = new Int32Array(callAt.length).fill(NONE);
  const items: Item[] = [];
  const add = (enqueue: number, dequeue: number | undefined, leavesBy: number): void => {
    const entersFrom = callAt[enqueue]!;
    const entersBy = Math.min(returnAt[enqueue]!, leavesBy);
    const leavesFrom = dequeue === undefined ? NEVER : Math.max(callAt[dequeue]!, entersFrom);
    items.push({ enqueue, dequeue, entersFrom, entersBy, leavesFrom, leavesBy });
  };
  for (const { dequeue, enqueue } of dequeues) {
    if (enqueue === undefined || returnAt[dequeue]! < callAt[enqueue]!) return notEnqueued(dequeue);
    if (dequeueOf[enqueue] !== NONE) return dequeuedTwice(enqueue, dequeueOf[enqueue]!, dequeue);
    dequeueOf[enqueue] = dequeue;
    add(enqueue, dequeue, returnAt[dequeue]!);
  }
  const unreturned = enqueues.filter((enqueue) => dequeueOf[enqueue] === NONE && returnAt[enqueue] !== NEVER);
  unreturned.sort((a, b) => returnAt[a]! - returnAt[b]!);
  for (const [rank, enqueue] of unreturned.entries()) add(enqueue, unknownDequeues[rank], NEVER);
  return items.sort((a, b) => a.entersBy - b.entersBy);
}

/**
 * Gives each dequeue that found nothing the first moment of its interval at which the queue can be empty. An item is
 * certainly in the queue between `entersBy` and `leavesFrom`, and every moment outside of these spans will do.
 *
 * @param items sorted by `entersBy`
 */
export function emptyMoments(history: QueueHistory, items: readonly Item[]): Item[] | Finding {
  const moments: Item[] = [];
  let at = Number.NEGATIVE_INFINITY;
  let next = 0;
  for (const dequeue of history.emptyDequeues) {
    at = Math.max(at, history.callAt[dequeue]!);
    while (next < items.length && items[next]!.entersBy < at) at = Math.max(at, items[next++]!.leavesFrom);
    if (at > history.returnAt[dequeue]!) return notEmpty(history, items, dequeue);
    moments.push({ enqueue: undefined, dequeue, entersFrom: at, entersBy: at, leavesFrom: at, leavesBy: at });
  }
  return moments;
}
