import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { sortedPlaces } from '../src/direct/sorted-places.ts';
import { holds } from './property.ts';

test('sortedPlaces agrees with the stable sort of arrays', async () => {
  const time = fc.oneof(fc.nat(20), fc.constant(Number.POSITIVE_INFINITY));
  await holds('sorted places', fc.array(time, { maxLength: 100, size: 'max' }), 200, (times) => {
    const expected = [...times.keys()].sort((a, b) => times[a]! - times[b]! || a - b);
    expect([...sortedPlaces(Float64Array.from(times))]).toEqual(expected);
  });
});
