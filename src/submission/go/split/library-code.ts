import { Reader, type Writer } from '../../../harness/nodes/go/wasm-format.ts';
import { next } from '../instrument/function-code.ts';
import { skim } from '../rewrite/skim.ts';
import { numberAt, OP } from '../rewrite/wasm-instructions.ts';
import type { AddressTable } from './address-table.ts';

/** The bit in the last byte of a number that makes it negative. */
const SIGN = 0x40;
/** Of a constant that may be an address, with its opcode. */
const CONSTANT_BYTES_MAX = 6;
/** The opcodes from `i64.mul` to `i64.rotr`. V8 does much better if their operand is a constant, and it is never an address. */
const [FIRST_ARITHMETIC, LAST_ARITHMETIC] = [0x7e, 0x8a];

/**
 * Writes a function of the library without the numbers that an edit changes.
 *
 * @param calleeOf gives the number in the library of a function that is called.
 */
export function writeLibraryFunction(
  body: Uint8Array,
  table: AddressTable,
  calleeOf: (number: number) => number,
  out: Writer,
): void {
  const reader = new Reader(body, 0);
  for (let numbers = 2 * reader.number(); numbers > 0; numbers--) reader.number();
  table.beginFunction();
  let copied = 0;
  for (let at = skim(body, reader.at), end = 0; at < body.length; at = skim(body, end)) {
    const op = body[at]!;
    end = next(body, at);
    if (op === OP.call) {
      const number = numberAt(body, at + 1);
      const callee = calleeOf(number);
      if (callee === number) continue;
      out.copy(body, copied, at);
      out.instruction(OP.call, callee);
      copied = end;
    } else if (op === OP.i64Const || op === OP.i32Const) {
      if (end - at > CONSTANT_BYTES_MAX || body[end - 1]! >= SIGN) continue;
      const value = numberAt(body, at + 1);
      if (!table.mayBeAddress(value) || (body[end]! >= FIRST_ARITHMETIC && body[end]! <= LAST_ARITHMETIC)) continue;
      out.copy(body, copied, at);
      table.write(out, op, value);
      copied = end;
    }
  }
  out.copy(body, copied);
}
