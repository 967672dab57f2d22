/**
 * An item, with the closed intervals in which it enters and leaves the queue.
 *
 * A dequeue that found nothing counts as an item without an enqueue, which enters and leaves at one moment. All items
 * ahead of it have left by then, and none behind it has entered.
 */
export interface Item {
  readonly enqueue: number | undefined;
  /** Undefined if the item stays in the queue. */
  readonly dequeue: number | undefined;
  readonly entersFrom: number;
  readonly entersBy: number;
  /** Infinity if the item stays in the queue. */
  readonly leavesFrom: number;
  /** Infinity if no dequeue returned the item. */
  readonly leavesBy: number;
}
