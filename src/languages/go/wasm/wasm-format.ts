import { known } from '../../../base/assert.ts';

/** The parts of a WebAssembly file that matter here, by their numbers in the format. */
export const SECTION = {
  custom: 0,
  type: 1,
  import: 2,
  function: 3,
  table: 4,
  memory: 5,
  global: 6,
  export: 7,
  element: 9,
  code: 10,
  data: 11,
} as const;
const HEADER_BYTES = 8;
/** A loop copies so many bytes in less time than it takes to make a view of them. */
const LOOP_BYTES_MAX = 64;

/** Rewrites a module section by section. `change` returns the new content, or undefined to leave the section out. */
export function mapSections(
  file: Uint8Array,
  change: (
    id: number,
    content: Uint8Array,
    addBefore: (id: number, content: Uint8Array) => void,
  ) => Uint8Array | undefined,
): Buffer {
  const reader = new Reader(file, 0);
  const parts = [reader.take(HEADER_BYTES)];
  const add = (id: number, content: Uint8Array) => parts.push(Buffer.of(id), encoded(content.length), content);
  while (reader.at < file.length) {
    const id = reader.byte();
    const content = change(id, reader.take(reader.number()), add);
    if (content !== undefined) add(id, content);
  }
  return Buffer.concat(parts);
}

/** A number as the format writes it: seven bits in each byte, the lowest first (LEB128). */
export function encoded(value: number): Buffer {
  const bytes: number[] = [];
  let rest = value;
  for (; rest >= 0x80; rest >>>= 7) bytes.push((rest & 0x7f) | 0x80);
  return Buffer.from([...bytes, rest]);
}

export class Reader {
  at: number;
  readonly #file: Uint8Array;

  constructor(file: Uint8Array, at: number) {
    // Parts of a Buffer take much longer to make than those of a plain array.
    this.#file = Buffer.isBuffer(file) ? new Uint8Array(file.buffer, file.byteOffset, file.length) : file;
    this.at = at;
  }

  byte(): number {
    return known(this.#file[this.at++], 'byte left in the module');
  }

  /** Addresses in Go's data are positive, so that signed and unsigned numbers are read alike. */
  number(): number {
    let value = 0;
    for (let factor = 1; ; factor *= 0x80) {
      const byte = this.byte();
      value += (byte & 0x7f) * factor;
      if (byte < 0x80) return value;
    }
  }

  copyTo(target: Uint8Array, offset: number, length: number): void {
    const file = this.#file;
    const { at } = this;
    if (length > LOOP_BYTES_MAX) target.set(file.subarray(at, at + length), offset);
    else for (let i = 0; i < length; i++) target[offset + i] = file[at + i]!;
    this.at += length;
  }

  /** A name, which follows its length. */
  text(): string {
    const { buffer, byteOffset, length } = this.take(this.number());
    return Buffer.from(buffer, byteOffset, length).toString('latin1');
  }

  take(length: number): Uint8Array {
    this.at += length;
    return this.#file.subarray(this.at - length, this.at);
  }
}

export class Writer {
  at = 0;
  #buffer: Uint8Array;

  /** @param capacity the bytes for which there is room at first. */
  constructor(capacity = 1 << 16) {
    this.#buffer = new Uint8Array(capacity);
  }

  get bytes(): Uint8Array {
    return this.#buffer.subarray(0, this.at);
  }

  byte(value: number): void {
    if (this.at === this.#buffer.length) this.#grow(1);
    this.#buffer[this.at++] = value;
  }

  /** Writes a number that is not negative. Where the format expects a sign, that takes one bit more. */
  number(value: number, hasSign = false): void {
    let rest = value;
    for (; rest >= (hasSign ? 0x40 : 0x80); rest >>>= 7) this.byte((rest & 0x7f) | 0x80);
    this.byte(rest);
  }

  text(name: string): void {
    this.number(name.length);
    this.copy(Buffer.from(name, 'latin1'));
  }

  instruction(op: number, operand: number): void {
    this.byte(op);
    this.number(operand);
  }

  copy(source: Uint8Array, start = 0, end = source.length): void {
    const length = end - start;
    if (this.at + length > this.#buffer.length) this.#grow(length);
    const buffer = this.#buffer;
    const { at } = this;
    if (length > LOOP_BYTES_MAX) buffer.set(source.subarray(start, end), at);
    else for (let i = 0; i < length; i++) buffer[at + i] = source[start + i]!;
    this.at += length;
  }

  /** Puts the number of the bytes that `write` writes before them, always in four bytes. */
  sized(write: () => void): void {
    const start = this.at;
    for (const more of [0x80, 0x80, 0x80, 0]) this.byte(more);
    write();
    const size = this.at - start - 4;
    for (let i = 0; i < 4; i++) this.#buffer[start + i]! |= (size >> (7 * i)) & 0x7f;
  }

  #grow(bytes: number): void {
    const larger = new Uint8Array(2 * (this.at + bytes));
    larger.set(this.#buffer);
    this.#buffer = larger;
  }
}
