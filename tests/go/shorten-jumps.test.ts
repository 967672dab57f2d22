import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { shortenJumps } from '../../src/languages/go/release/rewrite/shorten-jumps.ts';
import { encoded } from '../../src/languages/go/wasm/wasm-format.ts';
import { compileModule, instantiate } from '../../src/languages/go/wasm/web-assembly.ts';

const bytes = (hex: string): number[] => [...Buffer.from(hex.replaceAll(' ', ''), 'hex')];
const sized = (content: number[]): number[] => [...encoded(content.length), ...content];
const constant = (value: number): number[] => [0x41, (value & 0x7f) | 0x80, value >> 7];
const jump = (to: number, depth: number): number[] => [...constant(to), ...bytes('2100 0c'), ...encoded(depth)];

interface Piece {
  target: number;
  /** The piece ends as after a call, so the function can go on at the next one. */
  calls: boolean;
}

/** A function `f(piece, fuel)` in Go's form. A piece jumps if a bit of the fuel says so. The result is a hash of the way. */
function moduleWith(pieces: readonly Piece[], moreCode = ''): Buffer {
  const count = pieces.length;
  const code = pieces.flatMap(({ target, calls }, at) => [
    // end; hash = hash * 31 + at; if ((fuel >>>= 1) & 1) jump
    ...[...bytes(`0b ${moreCode} 2002 411f 6c`), ...constant(at), ...bytes('6a 2102')],
    ...[...bytes('2001 4101 76 2201 4101 71 0440'), ...jump(target % count, count - at), 0x0b],
    // if (fuel == 2) unwind
    ...(calls ? [...bytes('2001 4102 46 0d'), ...encoded(count - at)] : []),
  ]);
  const table = [count - 1, ...pieces.keys()].flatMap((number) => [...encoded(number)]);
  const body = [
    ...bytes(`01017f 0240 0340 ${'0240'.repeat(count)} 2000 0e`),
    ...table,
    ...code,
    ...bytes('0b0b 2002 0b'),
  ];
  return Buffer.from([
    ...bytes('0061736d01000000 01070160027f7f017f 03020100 07050101660000 0a'),
    ...sized([1, ...sized(body)]),
  ]);
}

function waysOf(file: Buffer, entries: readonly number[], fuels: readonly number[]): number[] {
  const { f } = instantiate(compileModule(file), () => () => {}) as { f(piece: number, fuel: number): number };
  return entries.flatMap((piece) => fuels.map((fuel) => f(piece, fuel)));
}

const FORWARD_AND_BACK = [2, 0, 1].map((target) => ({ target, calls: false }));
const FIRST_JUMP = Buffer.from(jump(2, 3));

test('no jump goes through the table any more', () => {
  const file = moduleWith(FORWARD_AND_BACK);
  expect([file, shortenJumps(file)].map((each) => each.includes(FIRST_JUMP))).toEqual([true, false]);
});

test.each([
  ['reads the number of its piece', '2000 1a'],
  ['has an unknown instruction', 'd0701a'],
])('a function that %s stays as it is', (_what, code) => {
  expect(shortenJumps(moduleWith(FORWARD_AND_BACK, code)).includes(FIRST_JUMP)).toBe(true);
});

test('a function takes the same way as before, after whichever call it goes on', async () => {
  const pieces = fc.array(fc.record({ target: fc.nat(200), calls: fc.boolean() }), {
    minLength: 1,
    maxLength: 200,
    size: 'max',
  });
  await fc.assert(
    fc.property(pieces, fc.array(fc.integer(), { minLength: 10 }), (all, fuels) => {
      const entries = [...all.keys()].filter((at) => all[at - 1]?.calls ?? true);
      const file = moduleWith(all);
      expect(waysOf(shortenJumps(file), entries, fuels)).toEqual(waysOf(file, entries, fuels));
    }),
    { numRuns: 30 },
  );
});
