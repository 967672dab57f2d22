import { sortedPlaces } from '../sorted-places.ts';
import type { ItemTable } from './item.ts';

/** The rows of two items that fit in no order: `older` entered before `newer`, and left after it. */
export interface Overtaking {
  readonly older: number;
  readonly newer: number;
}

/**
 * The rows of the items in an order in which they can both enter and leave the queue.
 *
 * An item can be the first if no other item must enter before it, and none must leave before it. Taking it away only
 * frees others, so any such item will do. If there is none, look at the item that must enter first, and at the item that
 * must leave first. Each is free at that end, and so is held up by the other at the opposite end.
 */
export function orderItems({ count, entersFrom, entersBy, leavesFrom, leavesBy }: ItemTable): Int32Array | Overtaking {
  const isPlaced = new Uint8Array(count);
  const tail = new QueueEnd(entersFrom.subarray(0, count), entersBy.subarray(0, count), isPlaced);
  const head = new QueueEnd(leavesFrom.subarray(0, count), leavesBy.subarray(0, count), isPlaced);
  const freeEnds = new Uint8Array(count);
  const order = new Int32Array(count);
  let length = 0;
  const onFree = (item: number): void => {
    freeEnds[item]!++;
    if (freeEnds[item] !== 2) return;
    isPlaced[item] = 1;
    order[length++] = item;
  };
  while (length < count) {
    const placed = length;
    const older = tail.mostUrgent();
    const newer = head.mostUrgent();
    tail.freeUpTo(older, onFree);
    head.freeUpTo(newer, onFree);
    if (length === placed) return { older, newer };
  }
  return order;
}

/** The intervals in which the items pass one end of the queue. */
class QueueEnd {
  readonly #starts: Float64Array;
  readonly #deadlines: Float64Array;
  readonly #isPlaced: Uint8Array;
  readonly #byStart: Int32Array;
  readonly #byDeadline: Int32Array;
  /** How many items at the front of these lists are free, and how many are placed. */
  #freed = 0;
  #placed = 0;

  constructor(starts: Float64Array, deadlines: Float64Array, isPlaced: Uint8Array) {
    this.#starts = starts;
    this.#deadlines = deadlines;
    this.#isPlaced = isPlaced;
    this.#byStart = sortedPlaces(starts);
    this.#byDeadline = sortedPlaces(deadlines);
  }

  /** Of the items that are not placed, the one with the earliest deadline. */
  mostUrgent(): number {
    while (this.#isPlaced[this.#byDeadline[this.#placed]!] === 1) this.#placed++;
    return this.#byDeadline[this.#placed]!;
  }

  /** Reports the items that need not wait for `urgent`, each of them once. */
  freeUpTo(urgent: number, onFree: (item: number) => void): void {
    const waiting = this.#byStart;
    while (this.#freed < waiting.length && this.#starts[waiting[this.#freed]!]! <= this.#deadlines[urgent]!)
      onFree(waiting[this.#freed++]!);
  }
}
