/** Every order of some items. */
export function permutations<Item>(items: readonly Item[]): Item[][] {
  if (items.length === 0) return [[]];
  return items.flatMap((first, at) => permutations(items.toSpliced(at, 1)).map((rest) => [first, ...rest]));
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
