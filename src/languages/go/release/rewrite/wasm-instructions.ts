import { Reader, type Writer } from '../../wasm/wasm-format.ts';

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
  callIndirect: 0x11,
  drop: 0x1a,
  localGet: 0x20,
  localSet: 0x21,
  localTee: 0x22,
  globalGet: 0x23,
  globalSet: 0x24,
  firstLoad: 0x28,
  i32Load8Unsigned: 0x2d,
  firstStore: 0x36,
  i64Store: 0x37,
  lastStore: 0x3e,
  i32Const: 0x41,
  i64Const: 0x42,
  f32Const: 0x43,
  f64Const: 0x44,
  i32Eqz: 0x45,
  i64Eqz: 0x50,
  i32Sub: 0x6b,
  i64Add: 0x7c,
  i32Wrap: 0xa7,
  i64ExtendUnsigned: 0xad,
  prefix: 0xfc,
} as const;

/** A table with a count for each opcode of the ranges, and -1 for all others. */
function byOpcode(ranges: readonly (readonly [from: number, to: number, count: number])[]): Int8Array {
  const counts = new Int8Array(256).fill(-1);
  for (const [from, to, count] of ranges) counts.fill(count, from, to + 1);
  return counts;
}

/** Count of the numbers that follow an opcode. */
export const OPERANDS = byOpcode([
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
]);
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

/** Count of the values that an instruction takes. These instructions all give one value. */
const INPUTS = byOpcode([
  [0x1b, 0x1b, 3],
  [0x20, 0x20, 0],
  [0x22, 0x22, 1],
  [0x23, 0x23, 0],
  [0x28, 0x35, 1],
  [0x41, 0x44, 0],
  [0x45, 0x45, 1],
  [0x46, 0x4f, 2],
  [0x50, 0x50, 1],
  [0x51, 0x66, 2],
  [0x67, 0x69, 1],
  [0x6a, 0x78, 2],
  [0x79, 0x7b, 1],
  [0x7c, 0x8a, 2],
  [0xa7, 0xc4, 1],
]);

/** The position of the load or store that takes the value from before `start` as its address; -1 if none is found. */
export function accessOf(body: Uint8Array, start: number): number {
  for (let at = start, valuesAbove = 0; at < body.length; at = skip(body, at)) {
    const op = body[at]!;
    if (op >= OP.firstLoad && op <= OP.lastStore && valuesAbove === Number(op >= OP.firstStore)) return at;
    const inputs = INPUTS[op]!;
    if (inputs < 0 || inputs > valuesAbove) break;
    valuesAbove += 1 - inputs;
  }
  return -1;
}

export function has(body: Uint8Array, at: number, bytes: readonly number[]): boolean {
  for (let i = 0; i < bytes.length; i++) if (body[at + i] !== bytes[i]) return false;
  return true;
}

export function numberAt(body: Uint8Array, at: number): number {
  let value = 0;
  for (let next = at, factor = 1; next < body.length; factor *= 0x80) {
    const byte = body[next++]!;
    value += (byte & 0x7f) * factor;
    if (byte < 0x80) break;
  }
  return value;
}

export function writeConstant(out: Writer, value: number, op: number = OP.i32Const): void {
  out.byte(op);
  out.number(value, true);
}

/** Copies a section that is a list, to which so many items will be added. */
export function extend(out: Writer, content: Uint8Array, added: number): void {
  const reader = new Reader(content, 0);
  out.number(reader.number() + added);
  out.copy(content, reader.at);
}
