import { sortedPlaces } from './sorted-places.ts';
import type { TextHistory } from './text-history.ts';

const NONE = -1;

/**
 * A legal order for a history without appends or repeated puts; undefined if this shortcut finds none.
 *
 * Each block is a put and its gets, and takes its place where its zone begins (see `orderBlocks`). A register has about as
 * many blocks as operations, so they are kept in columns: as objects, they outgrow the young generation of the heap.
 */
export function orderRegister(history: TextHistory): Int32Array | undefined {
  const { count, kinds, texts, written, callAt, returnAt } = history;
  if (written.isAmbiguous || kinds.includes('append')) return undefined;
  const next = new Int32Array(count + 1).fill(NONE);
  const minReturn = returnAt.slice();
  const maxCall = callAt.slice();
  for (let get = count - 1; get >= 0; get--) {
    if (kinds[get] !== 'get') continue;
    const put = written.putsAt(texts[get]!, 0)[0];
    if (put === undefined) return undefined;
    next[get] = next[put]!;
    next[put] = get;
    minReturn[put] = Math.min(minReturn[put]!, returnAt[get]!);
    maxCall[put] = Math.max(maxCall[put]!, callAt[get]!);
  }
  const puts = new Int32Array(count);
  const starts = new Float64Array(count);
  let blocks = 0;
  for (let put = 0; put < count; put++) {
    // A pending put that nobody saw did not happen.
    if (kinds[put] !== 'put' || minReturn[put] === Number.POSITIVE_INFINITY) continue;
    starts[blocks] = Math.min(minReturn[put]!, maxCall[put]!);
    puts[blocks++] = put;
  }
  const order = new Int32Array(count);
  let length = 0;
  let now = Number.NEGATIVE_INFINITY;
  const fits = (first: number): boolean => {
    for (let operation = first; operation !== NONE; operation = next[operation]!) {
      if (returnAt[operation]! < now) return false;
      if (callAt[operation]! > now) now = callAt[operation]!;
      order[length++] = operation;
    }
    return true;
  };
  const isLegal = fits(next[count]!) && sortedPlaces(starts.subarray(0, blocks)).every((block) => fits(puts[block]!));
  return isLegal ? order.subarray(0, length) : undefined;
}
