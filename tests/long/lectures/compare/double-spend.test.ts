import { describe, expect, test } from 'vitest';
import { confirmationsFor, exactSuccess, nakamotoSuccess } from '../../../../reference/systems/bitcoin/double-spend.ts';
import { doubleSpendShare, type Race } from '../../../../src/lectures/compare/papers/double-spend-race.ts';

/**
 * The table of Nakamoto 2008, section 11: the confirmations with which fewer than one in a thousand double spends
 * succeed.
 */
const TABLE = [
  { q: 0.1, z: 5 },
  { q: 0.15, z: 8 },
  { q: 0.2, z: 11 },
  { q: 0.25, z: 15 },
  { q: 0.3, z: 24 },
  { q: 0.35, z: 41 },
  { q: 0.4, z: 89 },
  { q: 0.45, z: 340 },
];
const RISK = 0.001;

test('Nakamoto’s formula gives his table', () => {
  expect(TABLE.map(({ q }) => ({ q, z: confirmationsFor(q, RISK) }))).toEqual(TABLE);
  for (const { q, z } of TABLE) {
    expect(nakamotoSuccess(q, z)).toBeLessThan(RISK);
    expect(nakamotoSuccess(q, z - 1)).toBeGreaterThanOrEqual(RISK);
  }
});

test('Nakamoto’s formula gives his examples', () => {
  const shown = (q: number, z: number) => nakamotoSuccess(q, z).toFixed(7);
  expect([shown(0.1, 1), shown(0.1, 5), shown(0.1, 10), shown(0.3, 5), shown(0.3, 50)]).toEqual([
    '0.2045873',
    '0.0009137',
    '0.0000012',
    '0.1773523',
    '0.0000006',
  ]);
});

test('the approximation is too low: really less than one in a thousand takes more confirmations', () => {
  for (const { q, z } of TABLE) expect(exactSuccess(q, z)).toBeGreaterThan(nakamotoSuccess(q, z));
  const really = TABLE.map(({ q }) => {
    let z = 0;
    while (exactSuccess(q, z) >= RISK) z++;
    return z;
  });
  expect(really).toMatchInlineSnapshot(`
    [
      6,
      9,
      13,
      20,
      32,
      58,
      133,
      539,
    ]
  `);
  // Rosenfeld 2014, table 1.
  expect(exactSuccess(0.1, 6)).toBeCloseTo(0.00059, 5);
});

/**
 * The share of races that the attacker wins, with a margin of 3.9 standard deviations. One result in ten thousand is
 * outside.
 */
function simulated(race: Race, races: number, expected: number): { share: number; margin: number } {
  const margin = 3.9 * Math.sqrt((expected * (1 - expected)) / races) + 1e-4;
  return { share: doubleSpendShare(race, races), margin };
}

describe('simulated races agree with the formulas', () => {
  for (const { q, z } of TABLE) {
    const races = Math.round(1_500_000 / (z + 15));
    test(`q = ${q}, z = ${z}, ${races} races: less than one in a thousand, as Nakamoto’s table says`, () => {
      const expected = nakamotoSuccess(q, z);
      const { share, margin } = simulated({ q, z, isPunctual: true }, races, expected);
      expect(Math.abs(share - expected)).toBeLessThan(margin);
    });
    test(`q = ${q}, z = 3: blocks that come when they come, as the exact formula says`, () => {
      const expected = exactSuccess(q, 3);
      const { share, margin } = simulated({ q, z: 3, isPunctual: false }, 10_000, expected);
      expect(Math.abs(share - expected)).toBeLessThan(margin);
      // Nakamoto's formula is further from the real result.
      expect(expected).not.toBeCloseTo(nakamotoSuccess(q, 3), 3);
    });
  }
});
