import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { FLAGS, Shadow, WRITES } from '../../../../src/languages/go/wasm/races/shadow.ts';
import { checkProperty } from '../../../property.ts';

const MANY = 5_000;

test('clocks that are merged for room order at least as much as before, and change one by one', () => {
  const shadow = new Shadow();
  for (let index = 1; index <= MANY; index++) shadow.setClock(8 * index, [index]);
  for (let index = 1; index <= MANY; index++) expect(shadow.clockAt(8 * index)?.[0]).toBeGreaterThanOrEqual(index);
  const [merged] = shadow.clockAt(16) ?? [];
  expect(merged).toBeGreaterThan(2);
  shadow.ownClockAt(8)[0] = 0;
  expect([shadow.clockAt(8), shadow.clockAt(16)]).toEqual([[0], [merged]]);
  shadow.clear(8, 16);
  expect([shadow.clockAt(8), shadow.clockAt(16), shadow.clockAt(24)]).toEqual([undefined, undefined, [merged]]);
});

test('a program that touches much memory loses its oldest accesses, and none of its clocks', () => {
  const shadow = new Shadow();
  shadow.setClock(8, [7]);
  for (let word = 1; word < 600_000; word++) {
    const record = shadow.add(shadow.wordAt(8 * word));
    shadow.records[record + FLAGS] = WRITES | 1;
  }
  expect(shadow.records.byteLength).toBeLessThan(10_000_000);
  expect(shadow.clockAt(8)).toEqual([7]);
  shadow.clear(8, 8);
  expect(shadow.clockAt(8)).toBeUndefined();
});

test('the next program of an instance inherits neither accesses nor clocks', () => {
  const shadow = new Shadow();
  const addresses = Array.from({ length: MANY }, (_, index) => 808 * (index + 1));
  for (const address of addresses) shadow.setClock(address, [7]);
  shadow.reset();
  const words = addresses.toReversed().map((address) => shadow.wordAt(address));
  expect(new Set(words).size).toBe(MANY);
  expect(shadow.heads.subarray(0, Math.max(...words)).some((record) => record !== 0)).toBe(false);
  expect(addresses.filter((address) => shadow.clockAt(address) !== undefined)).toEqual([]);
});

const WORD = fc.integer({ min: 1, max: 3_000 });

checkProperty(
  'a freed object loses the records of its words, and no others',
  fc.property(fc.array(fc.tuple(fc.array(WORD, { maxLength: 99, size: 'max' }), WORD, WORD)), (rounds) => {
    const [shadow, kept] = [new Shadow(), new Set<number>()];
    for (const [words, first, count] of rounds) {
      for (const word of words) shadow.setClock(8 * word, [word]);
      for (const word of words) kept.add(word);
      shadow.clear(8 * first, 8 * count);
      for (const word of kept) {
        if (word >= first && word < first + count) kept.delete(word);
        expect(shadow.clockAt(8 * word) !== undefined).toBe(kept.has(word));
      }
    }
  }),
  30,
);
