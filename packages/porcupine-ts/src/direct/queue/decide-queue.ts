import type { PartitionHistory } from '../../history/partition.ts';
import type { Model } from '../../models/model.ts';
import type { Decision } from '../decision.ts';
import { overtaken } from './findings.ts';
import { type ItemTable, NONE } from './item.ts';
import { addEmptyMoments, itemsOf } from './items.ts';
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
  const finding = addEmptyMoments(history, items);
  if (finding !== undefined) return { legal: false, finding };
  const ordered = orderItems(items);
  if ('older' in ordered) return { legal: false, finding: overtaken(history, items, ordered) };
  if (history.unknownDequeues.some((dequeue) => Number.isFinite(history.returnAt[dequeue]))) return undefined;
  return { legal: true, order: operationsOf(items, ordered) };
}

/** Merges the enqueues and the dequeues of ordered items. Each takes effect as early as it can. */
function operationsOf({ enqueue, dequeue, entersFrom, leavesFrom }: ItemTable, rows: Int32Array): Int32Array {
  const order = new Int32Array(2 * rows.length);
  let length = 0;
  let entered = 0;
  let enteredAt = Number.NEGATIVE_INFINITY;
  for (let place = 0; place < rows.length; place++) {
    const leaving = rows[place]!;
    for (; entered < rows.length; entered++) {
      const entering = rows[entered]!;
      enteredAt = Math.max(enteredAt, entersFrom[entering]!);
      if (entered > place && enteredAt >= leavesFrom[leaving]!) break;
      if (enqueue[entering] !== NONE) order[length++] = enqueue[entering]!;
    }
    if (dequeue[leaving] === NONE) break;
    order[length++] = dequeue[leaving]!;
  }
  return order.subarray(0, length);
}
