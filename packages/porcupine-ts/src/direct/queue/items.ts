import type { Finding } from '../../verdict/finding.ts';
import { sortedPlaces } from '../sorted-places.ts';
import { dequeuedTwice, notEmpty, notEnqueued } from './findings.ts';
import { ItemTable, NONE } from './item.ts';
import type { QueueHistory } from './queue-history.ts';

const NEVER = Number.POSITIVE_INFINITY;

/**
 * Pairs each enqueue with its dequeue.
 *
 * A pending enqueue whose item nobody returned did not happen. Other such items go to the dequeues with unknown outputs:
 * the item that was acknowledged first goes to the dequeue that was called first. No other choice is better, because an
 * item is only in the way of operations that follow its acknowledgement, and only until its dequeue is called.
 */
export function itemsOf(history: QueueHistory): ItemTable | Finding {
  const { enqueues, dequeues, sources, emptyDequeues, unknownDequeues, callAt, returnAt } = history;
  const dequeueOf = new Int32Array(callAt.length).fill(NONE);
  const items = new ItemTable(enqueues.length + emptyDequeues.length);
  const add = (enqueue: number, dequeue: number | undefined, leavesBy: number): void => {
    const entersFrom = callAt[enqueue]!;
    const entersBy = Math.min(returnAt[enqueue]!, leavesBy);
    const leavesFrom = dequeue === undefined ? NEVER : Math.max(callAt[dequeue]!, entersFrom);
    items.add({ enqueue, dequeue, entersFrom, entersBy, leavesFrom, leavesBy });
  };
  for (let place = 0; place < dequeues.length; place++) {
    const dequeue = dequeues[place]!;
    const enqueue = sources[place];
    if (enqueue === undefined || returnAt[dequeue]! < callAt[enqueue]!) return notEnqueued(dequeue);
    if (dequeueOf[enqueue] !== NONE) return dequeuedTwice(enqueue, dequeueOf[enqueue]!, dequeue);
    dequeueOf[enqueue] = dequeue;
    add(enqueue, dequeue, returnAt[dequeue]!);
  }
  const unreturned = enqueues.filter((enqueue) => dequeueOf[enqueue] === NONE && returnAt[enqueue] !== NEVER);
  unreturned.sort((a, b) => returnAt[a]! - returnAt[b]!);
  for (const [rank, enqueue] of unreturned.entries()) add(enqueue, unknownDequeues[rank], NEVER);
  return items;
}

/**
 * Gives each dequeue that found nothing the first moment of its interval at which the queue can be empty. An item is
 * certainly in the queue between `entersBy` and `leavesFrom`, and every moment outside of these spans will do.
 */
export function addEmptyMoments(history: QueueHistory, items: ItemTable): Finding | undefined {
  const { count, entersBy, leavesFrom } = items;
  const rows = sortedPlaces(entersBy.subarray(0, count));
  let at = Number.NEGATIVE_INFINITY;
  let next = 0;
  for (const dequeue of history.emptyDequeues) {
    at = Math.max(at, history.callAt[dequeue]!);
    while (next < count && entersBy[rows[next]!]! < at) at = Math.max(at, leavesFrom[rows[next++]!]!);
    if (at > history.returnAt[dequeue]!) return notEmpty(history, items, dequeue);
    items.add({ enqueue: undefined, dequeue, entersFrom: at, entersBy: at, leavesFrom: at, leavesBy: at });
  }
  return undefined;
}
