import { IntList } from './int-list.ts';

/** The order without any operation. */
export const EMPTY_ORDER = -1;

/**
 * The legal orders that a search has tried. Orders share their beginnings: each entry is one operation behind an earlier
 * entry.
 */
export class Orders {
  readonly #before = new IntList();
  readonly #operation = new IntList();
  readonly #length = new IntList();

  get sizeBytes(): number {
    return 3 * Int32Array.BYTES_PER_ELEMENT * this.#length.length;
  }

  /** The order that ends at `before`, with one more operation. */
  add(before: number, operation: number): number {
    this.#before.add(before);
    this.#operation.add(operation);
    return this.#length.add(this.lengthOf(before) + 1);
  }

  lengthOf(entry: number): number {
    return entry === EMPTY_ORDER ? 0 : this.#length.get(entry);
  }

  upTo(entry: number): Int32Array {
    const order = new Int32Array(this.lengthOf(entry));
    let left = entry;
    for (let place = order.length - 1; left !== EMPTY_ORDER; place--) {
      order[place] = this.#operation.get(left);
      left = this.#before.get(left);
    }
    return order;
  }

  /** The end of the longest order that contains an operation, for every operation that was in one. */
  longestWith(): Map<number, number> {
    const longestFrom = Array.from({ length: this.#length.length }, (_, entry) => entry);
    const longest = new Map<number, number>();
    // An entry is behind the entry that it continues, so all its continuations are known when it is met.
    for (let entry = longestFrom.length - 1; entry >= 0; entry--) {
      const end = longestFrom[entry]!;
      const operation = this.#operation.get(entry);
      const before = this.#before.get(entry);
      if (this.lengthOf(end) > this.lengthOf(longest.get(operation) ?? EMPTY_ORDER)) longest.set(operation, end);
      if (before !== EMPTY_ORDER && this.lengthOf(end) > this.lengthOf(longestFrom[before]!)) longestFrom[before] = end;
    }
    return longest;
  }
}
