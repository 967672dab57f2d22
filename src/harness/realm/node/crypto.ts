import { Buffer } from './buffer.ts';

declare const require: (path: string) => typeof import('./hashes.ts');

type Hashes = ReturnType<typeof require>;
type Callback<Value> = (error: null, value: Value) => void;

// Most programs want only random values, and the hashes compute their tables while they load.
export const createHash: Hashes['createHash'] = (name) => require('./hashes.ts').createHash(name);
export const createHmac: Hashes['createHmac'] = (name, key) => require('./hashes.ts').createHmac(name, key);
export const getHashes: Hashes['getHashes'] = () => require('./hashes.ts').getHashes();

export function hash(name: string, data: string | Uint8Array, encoding = 'hex'): string | Uint8Array {
  return createHash(name).update(data).digest(encoding);
}

export function timingSafeEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.byteLength !== b.byteLength) throw new RangeError('Input buffers must have the same byte length');
  return Buffer.compare(a, b) === 0;
}

export const webcrypto = crypto;
export const { getRandomValues, randomUUID } = crypto;

/** `getRandomValues` fills no more than this at once. */
const CHUNK_BYTES = 65_536;

export function randomFillSync<View extends NodeJS.TypedArray>(view: View, offset = 0, size?: number): View {
  const part = view.subarray(offset, size === undefined ? undefined : offset + size);
  const bytes = new Uint8Array(part.buffer as ArrayBuffer, part.byteOffset, part.byteLength);
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES) getRandomValues(bytes.subarray(at, at + CHUNK_BYTES));
  return view;
}

export function randomBytes(size: number, callback?: Callback<Uint8Array>): Uint8Array | undefined {
  return deliver(randomFillSync(Buffer.alloc(size)), callback);
}

/** Draws from `Math.random`, so that an election timeout varies when a run is continued with another seed. */
export function randomInt(
  first: number,
  second?: number | Callback<number>,
  third?: Callback<number>,
): number | undefined {
  const [min, max, callback] = typeof second === 'number' ? [first, second, third] : [0, first, second];
  if (!Number.isSafeInteger(min) || !Number.isSafeInteger(max))
    throw new TypeError(`randomInt needs whole numbers, but got ${min} and ${max}`);
  const range = max - min;
  if (range <= 0 || range >= 2 ** 48)
    throw new RangeError(`randomInt needs 0 < max - min < 2 ** 48, but got ${min} and ${max}`);
  // One draw has only 32 bits.
  const fraction = range > 2 ** 24 ? (Math.floor(Math.random() * 2 ** 20) + Math.random()) / 2 ** 20 : Math.random();
  return deliver(min + Math.floor(fraction * range), callback);
}

function deliver<Value>(value: Value, callback: Callback<Value> | undefined): Value | undefined {
  if (callback === undefined) return value;
  setImmediate(callback, null, value);
  return undefined;
}
