import { lastPosition } from '../base/last-position.ts';

/** The first index from which a condition holds; the length if it never does. */
export function firstIndex(places: readonly number[], holdsFrom: (place: number) => boolean): number {
  return lastPosition(places, (place) => !holdsFrom(place)) + 1;
}
