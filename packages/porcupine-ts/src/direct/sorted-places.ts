/**
 * The places of some times, earliest first; equal times keep their order.
 *
 * A merge sort that moves only the part in which two runs overlap, so the nearly sorted times of a history take
 * nearly linear time. `Array.sort` spends most of its time on calling the comparison.
 */
export function sortedPlaces(times: Float64Array): Int32Array {
  const count = times.length;
  const places = new Int32Array(count);
  const spare = new Int32Array(count);
  for (let place = 0; place < count; place++) places[place] = place;
  const merge = (start: number, middle: number, end: number): void => {
    const firstRight = times[places[middle]!]!;
    let to = middle;
    for (; to > start && times[places[to - 1]!]! > firstRight; to--) spare[to - 1] = places[to - 1]!;
    for (let left = to, right = middle; left < middle; to++)
      places[to] = right < end && times[places[right]!]! < times[spare[left]!]! ? places[right++]! : spare[left++]!;
  };
  for (let width = 1; width < count; width *= 2)
    for (let middle = width; middle < count; middle += 2 * width)
      merge(middle - width, middle, Math.min(middle + width, count));
  return places;
}
