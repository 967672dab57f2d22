type Source = string | ArrayLike<number> | ArrayBuffer | { data: number[] };
type Part = number | string | Uint8Array;

interface Encoding {
  encode(text: string): Uint8Array;
  decode(bytes: Uint8Array): string;
}

const utf8: Encoding = {
  encode: (text) => new TextEncoder().encode(text),
  decode: (bytes) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes),
};
const latin1: Encoding = {
  encode: (text) => Uint8Array.from(text.split(''), (unit) => unit.charCodeAt(0)),
  decode: (bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''),
};
const hex: Encoding = {
  encode: (text) => Uint8Array.from(text.match(/[\da-f]{2}/giy) ?? [], (pair) => Number.parseInt(pair, 16)),
  decode: (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join(''),
};
const base64: Encoding = {
  encode(text) {
    const digits = text
      .replaceAll('-', '+')
      .replaceAll('_', '/')
      .replace(/=.*|[^a-z\d+/]/gis, '');
    return latin1.encode(atob(digits.length % 4 === 1 ? digits.slice(0, -1) : digits));
  },
  decode: (bytes) => btoa(latin1.decode(bytes)),
};
const base64url: Encoding = {
  encode: base64.encode,
  decode: (bytes) => base64.decode(bytes).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', ''),
};
const ascii: Encoding = {
  encode: latin1.encode,
  decode: (bytes) => latin1.decode(Uint8Array.from(bytes, (byte) => byte & 0x7f)),
};
const ENCODINGS: Record<string, Encoding> = { utf8, latin1, binary: latin1, ascii, hex, base64, base64url };

function encodingCalled(name = 'utf8'): Encoding {
  const encoding = ENCODINGS[name.toLowerCase().replace('-', '')];
  if (encoding === undefined)
    throw new TypeError(`labs has no encoding '${name}': use ${Object.keys(ENCODINGS).join(', ')}`);
  return encoding;
}

class Bytes extends Uint8Array {
  override toString(encoding?: string, start = 0, end = this.length): string {
    return encodingCalled(encoding).decode(this.subarray(Math.max(start, 0), Math.max(end, 0)));
  }

  toJSON(): object {
    return { type: 'Buffer', data: [...this] };
  }

  override slice(start?: number, end?: number): Uint8Array<ArrayBuffer> {
    return this.subarray(start, end);
  }

  override indexOf(sought: Part, start = 0): number {
    if (typeof sought === 'number') return super.indexOf(sought & 0xff, start);
    return latin1.decode(this).indexOf(latin1.decode(bufferOf(sought)), start < 0 ? this.length + start : start);
  }

  override lastIndexOf(sought: Part, start = this.length): number {
    if (typeof sought === 'number') return super.lastIndexOf(sought & 0xff, start);
    const from = start < 0 ? this.length + start : start;
    return from < 0 ? -1 : latin1.decode(this).lastIndexOf(latin1.decode(bufferOf(sought)), from);
  }

  override fill(value: Part, ...rest: (number | string | undefined)[]): this {
    const [start = 0, end = this.length] = rest.filter((each) => typeof each === 'number');
    if (typeof value === 'number') return super.fill(value, start, end);
    const pattern = bufferOf(
      value,
      rest.find((each) => typeof each === 'string'),
    );
    for (let at = start; at < end; at++) this[at] = pattern[(at - start) % pattern.length] ?? 0;
    return this;
  }

  compare(other: Uint8Array): number {
    const [a, b] = [latin1.decode(this), latin1.decode(other)];
    return Number(a > b) - Number(a < b);
  }

  override includes(sought: Part, start?: number): boolean {
    return this.indexOf(sought, start) >= 0;
  }

  equals(other: Uint8Array): boolean {
    return this.length === other.length && this.every((byte, at) => byte === other[at]);
  }

  copy(target: Uint8Array, at = 0, start?: number, end?: number): number {
    const part = this.subarray(start, end).subarray(0, target.length - at);
    target.set(part, at);
    return part.length;
  }

  write(text: string, ...rest: (number | string)[]): number {
    const [at = 0, length = this.length] = rest.filter((each) => typeof each === 'number');
    const encoding = rest.find((each) => typeof each === 'string');
    const bytes = bufferOf(text, encoding);
    let end = Math.min(length, this.length - at);
    // A character is written whole or not at all.
    if (encodingCalled(encoding) === encodingCalled('utf8')) while ((bytes[end] ?? 0) >> 6 === 2) end--;
    return bytes.copy(this, at, 0, end);
  }
}

/** Adds two methods such as `readUInt32BE` and `writeUInt32BE`. Without bits in the name, the last argument is a size. */
function addInteger(name: string): void {
  const fixedSize = Number(/\d+/.exec(name)) / 8;
  const wrap = name.includes('U') ? BigInt.asUintN : BigInt.asIntN;
  const shift = (index: number, size: number) => BigInt(8 * (name.endsWith('LE') ? index : size - 1 - index));
  const partOf = (bytes: Bytes, at: number, size: number) => {
    if (at < 0 || at + size > bytes.length) throw new RangeError(`${size} bytes at ${at} lie outside of the buffer`);
    return bytes.subarray(at, at + size);
  };
  function read(this: Bytes, at = 0, size = fixedSize): number | bigint {
    const bits = partOf(this, at, size).reduce((sum, byte, index) => sum | (BigInt(byte) << shift(index, size)), 0n);
    return size === 8 ? wrap(64, bits) : Number(wrap(8 * size, bits));
  }
  function write(this: Bytes, value: number | bigint, at = 0, size = fixedSize): number {
    const bits = typeof value === 'bigint' ? value : BigInt(Math.trunc(value));
    if ((typeof value === 'bigint') !== (size === 8)) throw new TypeError(`${name} takes no ${typeof value}`);
    if (wrap(8 * size, bits) !== bits) throw new RangeError(`${value} is out of range for ${name}`);
    const part = partOf(this, at, size);
    for (let index = 0; index < size; index++) part[index] = Number((bits >> shift(index, size)) & 0xffn);
    return at + size;
  }
  Object.assign(Bytes.prototype, { [`read${name}`]: read, [`write${name}`]: write });
}

for (const int of ['Int', 'UInt', 'Uint']) {
  addInteger(`${int}8`);
  for (const name of [int, `${int}16`, `${int}32`, `Big${int}64`])
    for (const order of ['BE', 'LE']) addInteger(name + order);
}

/** `Buffer.from` */
export function bufferOf(source: Source, how?: string | number, length?: number): Bytes {
  if (source instanceof ArrayBuffer) return new Bytes(source, Number(how ?? 0), length);
  if (typeof source === 'string')
    return new Bytes(encodingCalled(typeof how === 'string' ? how : 'utf8').encode(source));
  const bytes = typeof source === 'object' && 'data' in source ? source.data : source;
  if (bytes?.length === undefined) throw new TypeError(`a Buffer cannot be made from a value of type ${typeof source}`);
  return new Bytes(bytes);
}

function concat(parts: readonly Uint8Array[], length = parts.reduce((sum, part) => sum + part.length, 0)): Bytes {
  const whole = new Bytes(length);
  let at = 0;
  for (const part of parts) at += bufferOf(part).copy(whole, at);
  return whole;
}

const alloc = (length: number, fill: Part = 0, encoding?: string): Bytes => new Bytes(length).fill(fill, encoding);

/** The part of Node's `Buffer` with which programs split their input and make ids. */
export const NodeBuffer = Object.assign(Bytes, {
  from: bufferOf,
  concat,
  compare: (a: Uint8Array, b: Uint8Array) => bufferOf(a).compare(b),
  alloc,
  allocUnsafe: alloc,
  isBuffer: (value: unknown) => value instanceof Bytes,
  byteLength: (...source: Parameters<typeof bufferOf>) => bufferOf(...source).length,
});
