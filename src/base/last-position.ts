/** The last position for which the test holds, where it holds for a beginning of the list; −1 where it never does. */
export function lastPosition<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let [holds, fails] = [-1, items.length];
  while (fails - holds > 1) {
    const middle = (holds + fails) >> 1;
    if (test(items[middle]!)) holds = middle;
    else fails = middle;
  }
  return holds;
}
