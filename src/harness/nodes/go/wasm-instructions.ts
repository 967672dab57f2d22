export const OP = {
  unreachable: 0x00,
  nop: 0x01,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  br: 0x0c,
  brIf: 0x0d,
  brTable: 0x0e,
  return: 0x0f,
  call: 0x10,
  localGet: 0x20,
  localSet: 0x21,
  globalGet: 0x23,
  i32Const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  i32Eqz: 0x45,
  i32Sub: 0x6b,
  prefix: 0xfc,
} as const;

/** Opcodes from, to, and how many numbers follow each. */
const OPERAND_RANGES = [
  [0x00, 0x01, 0],
  [0x02, 0x04, 1],
  [0x05, 0x05, 0],
  [0x0b, 0x0b, 0],
  [0x0c, 0x0d, 1],
  [0x0f, 0x0f, 0],
  [0x10, 0x10, 1],
  [0x11, 0x11, 2],
  [0x1a, 0x1b, 0],
  [0x20, 0x24, 1],
  [0x28, 0x3e, 2],
  [0x3f, 0x42, 1],
  [0x45, 0xc4, 0],
] as const;
const OPERANDS = new Int8Array(256).fill(-1);
for (const [from, to, count] of OPERAND_RANGES) OPERANDS.fill(count, from, to + 1);
/** The same for the byte after the prefix: conversions of floats, and operations on ranges of memory. */
const PREFIXED_OPERANDS = [0, 0, 0, 0, 0, 0, 0, 0, 2, 1, 2, 1];

/** The position after an instruction. After an unknown one, it is the end of the function. */
export function skip(body: Uint8Array, start: number): number {
  const op = body[start]!;
  let at = start + 1;
  if (op === OP.f32Const) return at + 4;
  if (op === OP.f64Const) return at + 8;
  let numbers = op === OP.prefix ? (PREFIXED_OPERANDS[body[at++]!] ?? -1) : OPERANDS[op]!;
  if (numbers < 0) return body.length;
  while (numbers > 0 && at < body.length) if (body[at++]! < 0x80) numbers--;
  return at;
}
