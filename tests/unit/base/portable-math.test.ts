import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { exp, log } from '../../../src/base/portable-math.ts';
import { RandomStream } from '../../../src/base/random.ts';

const random = new RandomStream('1', 'portable-math');
const EDGES = [0, -0, 1, -1, 2, 0.5, Number.NaN, Infinity, -Infinity, 5e-324, Number.MAX_VALUE, 709.78, 709.79, -745.1];
const drawn = (draw: () => number) => Array.from({ length: 40_000 }, draw);
const NUMBERS = [
  ...EDGES,
  ...drawn(() => 1 - random.float()),
  ...drawn(() => random.between(-750, 750)),
  ...drawn(() => random.between(-12, 12)),
  ...drawn(() => 1 + random.between(-4e-6, 4e-6)),
  ...drawn(() => random.between(-1e-8, 1e-8)),
  ...drawn(() => Number(`${random.float()}e${random.int(-323, 308)}`)),
];

test('log and exp have the same bits on every machine', () => {
  const results = NUMBERS.map((x) => `${log(x)} ${exp(x)}`).join();
  expect(createHash('sha256').update(results).digest('hex').slice(0, 16)).toMatchInlineSnapshot(`"92086f4900e136f6"`);
});

test('they have the bits of Math’s on x64, on which released tokens depend, and elsewhere nearly these', () => {
  const tolerance = process.arch === 'x64' ? 0 : 2 * Number.EPSILON;
  const differs = (ours: number, theirs: number) =>
    !Object.is(ours, theirs) && !(Math.abs(ours - theirs) < tolerance * Math.abs(theirs) + tolerance * 1e-307);
  expect(NUMBERS.filter((x) => differs(log(x), Math.log(x)) || differs(exp(x), Math.exp(x)))).toEqual([]);
});
