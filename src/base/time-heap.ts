import { known } from './assert.ts';

const INITIAL_CAPACITY = 1024;

/**
 * A binary heap of items ordered by time, then by insertion. A simulation has to handle events in this order.
 *
 * The keys are in separate typed arrays, because a heap spends its time comparing them.
 */
export class TimeHeap<T> {
  #times = new Float64Array(INITIAL_CAPACITY);
  #sequences = new Float64Array(INITIAL_CAPACITY);
  #items: T[] = [];
  #size = 0;
  #nextSequence = 0;

  get size(): number {
    return this.#size;
  }

  /** Time of the earliest item; Infinity when there is none. */
  get earliest(): number {
    return this.#size === 0 ? Number.POSITIVE_INFINITY : this.#times[0]!;
  }

  /** In no particular order. */
  get items(): readonly T[] {
    return this.#items;
  }

  push(time: number, item: T): void {
    if (this.#size === this.#times.length) this.#grow();
    const sequence = this.#nextSequence++;
    const times = this.#times;
    const sequences = this.#sequences;
    const items = this.#items;
    let hole = this.#size++;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      // A new item has the greatest sequence number, so it moves up only past strictly later times.
      if (times[parent]! <= time) break;
      times[hole] = times[parent]!;
      sequences[hole] = sequences[parent]!;
      items[hole] = items[parent]!;
      hole = parent;
    }
    times[hole] = time;
    sequences[hole] = sequence;
    items[hole] = item;
  }

  /** Removes and returns the earliest item. */
  pop(): T | undefined {
    if (this.#size === 0) return undefined;
    const top = this.#items[0];
    const last = --this.#size;
    const item = known(this.#items.pop(), 'item for the last of the times');
    if (last > 0) this.#sink(0, this.#times[last]!, this.#sequences[last]!, item);
    return top;
  }

  /** Removes all items that are not wanted. The others keep their order. */
  keepOnly(isWanted: (item: T) => boolean): void {
    const times = this.#times;
    const sequences = this.#sequences;
    const items = this.#items;
    let size = 0;
    items.forEach((item, slot) => {
      if (!isWanted(item)) return;
      times[size] = times[slot]!;
      sequences[size] = sequences[slot]!;
      items[size++] = item;
    });
    items.length = size;
    this.#size = size;
    for (let slot = (size >> 1) - 1; slot >= 0; slot--) this.#sink(slot, times[slot]!, sequences[slot]!, items[slot]!);
  }

  /** Puts an item into a slot, or as far below it as the item belongs. */
  #sink(slot: number, time: number, sequence: number, item: T): void {
    const times = this.#times;
    const sequences = this.#sequences;
    const items = this.#items;
    const size = this.#size;
    let hole = slot;
    for (;;) {
      let child = 2 * hole + 1;
      if (child >= size) break;
      const right = child + 1;
      if (right < size && this.#isBefore(right, times[child]!, sequences[child]!)) child = right;
      if (!this.#isBefore(child, time, sequence)) break;
      times[hole] = times[child]!;
      sequences[hole] = sequences[child]!;
      items[hole] = items[child]!;
      hole = child;
    }
    times[hole] = time;
    sequences[hole] = sequence;
    items[hole] = item;
  }

  #isBefore(slot: number, time: number, sequence: number): boolean {
    const slotTime = this.#times[slot]!;
    return slotTime < time || (slotTime === time && this.#sequences[slot]! < sequence);
  }

  #grow(): void {
    const times = new Float64Array(this.#times.length * 2);
    const sequences = new Float64Array(times.length);
    times.set(this.#times);
    sequences.set(this.#sequences);
    this.#times = times;
    this.#sequences = sequences;
  }
}
