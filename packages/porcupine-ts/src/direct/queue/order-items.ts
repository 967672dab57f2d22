import type { Item } from './item.ts';

/** Two items that fit in no order: `older` entered before `newer`, and left after it. */
export interface Overtaking {
  readonly older: Item;
  readonly newer: Item;
}

/**
 * The items in an order in which they can both enter and leave the queue.
 *
 * An item can be the first if no other item must enter before it, and none must leave before it. Taking it away only
 * frees others, so any such item will do. If there is none, look at the item that must enter first, and at the item that
 * must leave first. Each is free at that end, and so is held up by the other at the opposite end.
 */
export function orderItems(items: readonly Item[]): Item[] | Overtaking {
  const isPlaced = new Uint8Array(items.length);
  const tail = new QueueEnd(
    items.map((item) => item.entersFrom),
    items.map((item) => item.entersBy),
    isPlaced,
  );
  const head = new QueueEnd(
    items.map((item) => item.leavesFrom),
    items.map((item) => item.leavesBy),
    isPlaced,
  );
  const freeEnds = new Uint8Array(items.length);
  const order: Item[] = [];
  const onFree = (item: number): void => {
    freeEnds[item]!++;
    if (freeEnds[item] !== 2) return;
    isPlaced[item] = 1;
    order.push(items[item]!);
  };
  while (order.length < items.length) {
    const placed = order.length;
    const older = tail.mostUrgent();
    const newer = head.mostUrgent();
    tail.freeUpTo(older, onFree);
    head.freeUpTo(newer, onFree);
    if (order.length === placed) return { older: items[older]!, newer: items[newer]! };
  }
  return order;
}

/** The intervals in which the items pass one end of the queue. */
class QueueEnd {
  readonly #starts: readonly number[];
  readonly #deadlines: readonly number[];
  readonly #isPlaced: Uint8Array;
  /** The items that are not free yet, and those that may not be placed yet; the earliest is the last. */
  readonly #byStart: number[];
  readonly #byDeadline: number[];

  constructor(starts: readonly number[], deadlines: readonly number[], isPlaced: Uint8Array) {
    this.#starts = starts;
    this.#deadlines = deadlines;
    this.#isPlaced = isPlaced;
    this.#byStart = latestFirst(starts);
    this.#byDeadline = latestFirst(deadlines);
  }

  /** Of the items that are not placed, the one with the earliest deadline. */
  mostUrgent(): number {
    while (this.#isPlaced[this.#byDeadline.at(-1)!] === 1) this.#byDeadline.pop();
    return this.#byDeadline.at(-1)!;
  }

  /** Reports the items that need not wait for `urgent`, each of them once. */
  freeUpTo(urgent: number, onFree: (item: number) => void): void {
    const waiting = this.#byStart;
    while (waiting.length > 0 && this.#starts[waiting.at(-1)!]! <= this.#deadlines[urgent]!) onFree(waiting.pop()!);
  }
}

function latestFirst(times: readonly number[]): number[] {
  const indexes = times.map((_, index) => index);
  return indexes.sort((a, b) => (times[a]! < times[b]! ? -1 : times[a]! > times[b]! ? 1 : 0)).reverse();
}
