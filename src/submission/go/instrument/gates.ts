import { CODE, type Code, firstPcOf } from '../../../harness/nodes/go/hooks/code-map.ts';
import { GOROUTINE_GLOBAL, type Hook, slotOf, switchOf } from '../../../harness/nodes/go/hooks/hooks.ts';
import { CALLED, CALLED_BITS, SIGNAL } from '../../../harness/nodes/go/races/signals.ts';
import type { Writer } from '../../../harness/nodes/go/wasm-format.ts';
import { OP } from '../rewrite/wasm-instructions.ts';
import { STACK_GLOBAL } from './memory-uses.ts';

const [NO_RESULT, LOAD_32, LOAD_16, NOT_EQUAL, AND, OR] = [0x40, 0x28, 0x2f, 0x47, 0x71, 0x72];
/** Offsets from the stack pointer at a call of `labsRace`: of the signal, and of the function in the caller's address. */
const [SIGNAL_AT, CALLER_AT] = [8, 42];

/**
 * Writes the function that the sites of a hook call: (value, operand) → value. It calls the host if the hook's switch is on.
 *
 * @param type the number of the type `HookListener`.
 */
export function writeGate(hook: Hook, type: number, codes: readonly Code[], out: Writer): void {
  const bytes = (...list: number[]) => out.copy(Buffer.from(list));
  const constant = (value: number) => {
    out.byte(OP.i32Const);
    out.number(value, true);
  };
  // No local variables.
  bytes(0, OP.i32Const, 0, OP.i32Load8Unsigned, 0);
  out.number(switchOf(hook));
  bytes(OP.if, NO_RESULT);
  if (hook === 'call') {
    // Most signals are about the maps of gob and labrpc. A read or a write for an unwatched function ends here.
    bytes(OP.block, NO_RESULT, OP.localGet, 1);
    constant((1 << CALLED_BITS) - 1);
    bytes(AND, OP.i32Const, CALLED.signal, NOT_EQUAL, OP.brIf, 0);
    bytes(OP.globalGet, STACK_GLOBAL, LOAD_32, 0, SIGNAL_AT, OP.i32Const, 1, OR);
    bytes(OP.i32Const, SIGNAL.read | SIGNAL.write, NOT_EQUAL, OP.brIf, 0);
    bytes(OP.globalGet, STACK_GLOBAL, LOAD_16, 0, CALLER_AT);
    constant(firstPcOf(0) >>> 16);
    out.byte(OP.i32Sub);
    out.instruction(OP.brTable, codes.length);
    out.copy(Uint8Array.from(codes, (code) => Number(code === CODE.other)));
    bytes(0, OP.end);
  }
  bytes(OP.localGet, 0, OP.globalGet, GOROUTINE_GLOBAL, OP.i32Wrap, OP.globalGet, STACK_GLOBAL, OP.localGet, 1);
  constant(slotOf(hook));
  out.instruction(OP.callIndirect, type);
  bytes(0, OP.end, OP.localGet, 0, OP.end);
}
