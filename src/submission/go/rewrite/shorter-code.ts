import type { Writer } from '../../../harness/nodes/go/wasm-format.ts';
import { accessOf, has, numberAt, OP, skip } from './wasm-instructions.ts';

/** Go adds a number to its stack pointer, the local variable 1, as to any other pointer: in 64 bits. */
const SUM_START = [OP.localGet, 1, OP.i64ExtendUnsigned, OP.i64Const];
const SUM_END = [OP.i64Add, OP.i32Wrap];
/** The bit in the last byte of a number that makes it negative. */
const SIGN = 0x40;

/**
 * Copies code of Go without its detours through 64 bits, which V8 would take, too. A condition is tested as it is, and
 * a load or store in the stack gets the number that Go adds to the stack pointer as its offset.
 */
export function copyShorter(body: Uint8Array, start: number, end: number, out: Writer): void {
  let copied = start;
  for (let before = start, at = start; at < end; before = at, at = skip(body, at)) {
    if (body[at] !== OP.i64ExtendUnsigned) continue;
    const next = body[at + 1];
    if (next === OP.i64Eqz || next === OP.i32Wrap) {
      out.copy(body, copied, at);
      if (next === OP.i64Eqz) out.byte(OP.i32Eqz);
      copied = ++at + 1;
    } else if (has(body, before, SUM_START)) {
      const sum = skip(body, at + 1);
      const access = has(body, sum, SUM_END) && body[sum - 1]! < SIGN ? accessOf(body, sum + SUM_END.length) : -1;
      if (access < 0) continue;
      out.copy(body, copied, at);
      copyShorter(body, sum + SUM_END.length, access, out);
      // The opcode and the alignment stay.
      out.copy(body, access, access + 2);
      out.number(numberAt(body, at + 2) + numberAt(body, access + 2));
      at = access;
      copied = skip(body, access);
    }
  }
  out.copy(body, copied, end);
}
