/** Tells whether a condition holds for some order of the items in which none stands behind one that it precedes. */
export function someOrder<Item>(
  items: readonly Item[],
  precedes: (before: Item, after: Item) => boolean,
  holds: (order: readonly Item[]) => boolean,
  order: readonly Item[] = [],
): boolean {
  if (items.length === 0) return holds(order);
  return items.some(
    (next, at) =>
      !items.some((other) => precedes(other, next)) &&
      someOrder(items.toSpliced(at, 1), precedes, holds, [...order, next]),
  );
}

export function subsets<Item>(items: readonly Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return subsets(items.slice(1)).flatMap((rest) => [rest, [items[0]!, ...rest]]);
}

/** Tells whether one item can be taken from each list so that a condition holds. */
export function someChoice<Item>(
  lists: readonly (readonly Item[])[],
  holds: (chosen: readonly Item[]) => boolean,
  chosen: readonly Item[] = [],
): boolean {
  const next = lists[chosen.length];
  return next === undefined ? holds(chosen) : next.some((item) => someChoice(lists, holds, [...chosen, item]));
}
