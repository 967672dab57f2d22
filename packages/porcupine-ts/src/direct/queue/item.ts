/** In a column of operations, the place of an item that has none. */
export const NONE = -1;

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

/** Items as columns. As objects, those of a long history would outgrow the young generation of the heap. */
export class ItemTable {
  count = 0;
  readonly enqueue: Int32Array;
  readonly dequeue: Int32Array;
  readonly entersFrom: Float64Array;
  readonly entersBy: Float64Array;
  readonly leavesFrom: Float64Array;
  readonly leavesBy: Float64Array;

  constructor(capacity: number) {
    this.enqueue = new Int32Array(capacity);
    this.dequeue = new Int32Array(capacity);
    this.entersFrom = new Float64Array(capacity);
    this.entersBy = new Float64Array(capacity);
    this.leavesFrom = new Float64Array(capacity);
    this.leavesBy = new Float64Array(capacity);
  }

  add(item: Item): void {
    const row = this.count++;
    this.enqueue[row] = item.enqueue ?? NONE;
    this.dequeue[row] = item.dequeue ?? NONE;
    this.entersFrom[row] = item.entersFrom;
    this.entersBy[row] = item.entersBy;
    this.leavesFrom[row] = item.leavesFrom;
    this.leavesBy[row] = item.leavesBy;
  }

  /** The items as objects, for a finding. */
  list(): Item[] {
    return Array.from({ length: this.count }, (_, row) => ({
      enqueue: this.enqueue[row] === NONE ? undefined : this.enqueue[row],
      dequeue: this.dequeue[row] === NONE ? undefined : this.dequeue[row],
      entersFrom: this.entersFrom[row]!,
      entersBy: this.entersBy[row]!,
      leavesFrom: this.leavesFrom[row]!,
      leavesBy: this.leavesBy[row]!,
    }));
  }
}
