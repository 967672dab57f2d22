import { randomInt } from 'node:crypto';
import { groupsOf } from '../../src/base/group-by.ts';

/**
 * Shares time equally between groups of items, and in the same way within each group.
 *
 * @template Item
 */
export class FairTurns {
  #spentMs;
  #keys;

  /**
   * @param {Item[]} items
   * @param {((item: Item) => unknown)[]} keys that form the groups, the outermost first.
   */
  constructor(items, keys) {
    this.#spentMs = new Map(items.map((item) => [item, 0]));
    this.#keys = [...keys, (item) => item];
  }

  /** @returns {Item} the item that has had the least time, in the group that has had the least. */
  next() {
    const spentMs = (group) => group.reduce((sum, item) => sum + this.#spentMs.get(item), 0);
    let items = [...this.#spentMs.keys()];
    for (const key of this.#keys) {
      const groups = groupsOf(items, key);
      const leastMs = Math.min(...groups.map(spentMs));
      const tied = groups.filter((group) => spentMs(group) === leastMs);
      // Otherwise short soaks would all try the same few items.
      items = tied[randomInt(tied.length)];
    }
    return items[0];
  }

  /** @type {(item: Item, ms: number) => void} */
  charge(item, ms) {
    this.#spentMs.set(item, this.#spentMs.get(item) + ms);
  }
}
