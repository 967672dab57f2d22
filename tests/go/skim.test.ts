import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { skim } from '../../src/languages/go/release/rewrite/skim.ts';
import { OP } from '../../src/languages/go/release/rewrite/wasm-instructions.ts';
import { encoded } from '../../src/languages/go/wasm/wasm-format.ts';

const number = fc.oneof(fc.constantFrom(OP.call, OP.i64Const), fc.nat()).map((value) => [...encoded(value)]);
const short = fc.nat(2 ** 14 - 1).map((value) => [...encoded(value)]);
const withOperands = (op: number, ...operands: fc.Arbitrary<number[]>[]) =>
  fc.tuple(...operands).map((each) => [op, ...each.flat()]);

const plain = fc.oneof(
  withOperands(OP.i64Add),
  withOperands(OP.localGet, number),
  withOperands(OP.i64Store, number, number),
  withOperands(OP.i32Const, short),
  withOperands(OP.i64Const, short),
);
const stop = fc.constantFrom([OP.call, 1], [OP.i64Const, 0x80, 0x80, 1], [OP.brTable, 0, 0], [OP.prefix, 10, 0, 0], []);

test('skimming stops at the first call, long constant or rare instruction, and never in an operand', async () => {
  await fc.assert(
    fc.property(fc.array(plain), stop, (before, last) => {
      expect(skim(Uint8Array.from([...before.flat(), ...last]), 0)).toBe(before.flat().length);
    }),
  );
});
