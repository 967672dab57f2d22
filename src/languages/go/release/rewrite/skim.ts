import { OP, OPERANDS } from './wasm-instructions.ts';

/** The states of an automaton that reads one byte at a time. The first three count the numbers that are left. */
const [OPCODE, CONSTANT, SECOND_BYTE, AT_OPCODE, IN_CONSTANT] = [0, 3, 4, 5, 6];

const TRANSITIONS = Uint8Array.from({ length: AT_OPCODE << 8 }, (_, index) => {
  const [state, byte] = [index >> 8, index & 0xff];
  const isLast = byte < 0x80;
  if (state === CONSTANT) return isLast ? OPCODE : SECOND_BYTE;
  if (state === SECOND_BYTE) return isLast ? OPCODE : IN_CONSTANT;
  if (state !== OPCODE) return isLast ? state - 1 : state;
  if (byte === OP.i32Const || byte === OP.i64Const) return CONSTANT;
  return byte === OP.call || OPERANDS[byte]! < 0 ? AT_OPCODE : OPERANDS[byte]!;
});

/**
 * The position of the next call, constant of more than two bytes, or rare instruction; or the end of the function. This
 * is several times quicker than reading each instruction, whose branches a processor cannot predict.
 */
export function skim(body: Uint8Array, start: number): number {
  const { length } = body;
  for (let at = start, state = OPCODE; at < length; at++) {
    state = TRANSITIONS[(state << 8) | body[at]!]!;
    if (state >= AT_OPCODE) return state === AT_OPCODE ? at : at - 2;
  }
  return length;
}
