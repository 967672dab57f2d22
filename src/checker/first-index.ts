/** The first index from which a condition holds; the length if it never does. */
export function firstIndex(places: readonly number[], holdsFrom: (place: number) => boolean): number {
  let low = 0;
  let high = places.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holdsFrom(places[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
