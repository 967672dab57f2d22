import type { PartitionHistory } from '../../history/partition.ts';
import type { Model } from '../../models/model.ts';
import type { Decision } from '../decision.ts';
import { overtaken } from './findings.ts';
import type { Item } from './item.ts';
import { emptyMoments, itemsOf } from './items.ts';
import { orderItems } from './order-items.ts';
import { queueHistoryOf } from './queue-history.ts';

/**
 * Decides a history of a queue whose items are distinct, in O(n log n); undefined for other histories.
 *
 * A completed dequeue with an unknown output is treated as pending. That allows more orders, so only `illegal` is
 * certain then, and the rest is left to the search.
 *
 * @see Lee & Mathur 2025, "Efficient decrease-and-conquer linearizability monitoring"
 */
export function decideQueue<State, Input, Output>(
  model: Model<State, Input, Output>,
  partition: PartitionHistory<Input, Output>,
): Decision | undefined {
  const history = queueHistoryOf(model, partition);
  if (history === undefined) return undefined;
  const items = itemsOf(history);
  if ('rule' in items) return { legal: false, finding: items };
  const empty = emptyMoments(history, items);
  if ('rule' in empty) return { legal: false, finding: empty };
  const ordered = orderItems(items.concat(empty));
  if ('older' in ordered) return { legal: false, finding: overtaken(history, items, ordered) };
  if (history.unknownDequeues.some((dequeue) => Number.isFinite(history.returnAt[dequeue]))) return undefined;
  return { legal: true, order: operationsOf(ordered) };
}

/** Merges the enqueues and the dequeues of ordered items. Each takes effect as early as it can. */
function operationsOf(items: readonly Item[]): Int32Array {
  const order: number[] = [];
  let entered = 0;
  let enteredAt = Number.NEGATIVE_INFINITY;
  for (const [place, { dequeue, leavesFrom }] of items.entries()) {
    for (; entered < items.length; entered++) {
      const { enqueue, entersFrom } = items[entered]!;
      enteredAt = Math.max(enteredAt, entersFrom);
      if (entered > place && enteredAt >= leavesFrom) break;
      if (enqueue !== undefined) order.push(enqueue);
    }
    if (dequeue === undefined) break;
    order.push(dequeue);
  }
  return Int32Array.from(order);
}
