declare const require: (path: string) => { Buffer: BufferConstructor & { prototype: Buffer } };

/** The library's class, with the encoding `base64url`. The library reads that alphabet already, under the name `base64`. */
export const { Buffer } = require('buffer/');

const isUrlSafe = (encoding: unknown): boolean =>
  typeof encoding === 'string' && encoding.toLowerCase() === 'base64url';
const asBase64 = <Value>(encoding: Value): Value | 'base64' => (isUrlSafe(encoding) ? 'base64' : encoding);

const { isEncoding, byteLength } = Buffer;
const { write, toString: decode } = Buffer.prototype;

Object.assign(Buffer, {
  isEncoding: (encoding: string) => isEncoding(asBase64(encoding)),
  byteLength: (text: string, encoding?: BufferEncoding) => byteLength(text, asBase64(encoding)),
});

Object.assign(Buffer.prototype, {
  write(text: string, ...rest: unknown[]): number {
    return Reflect.apply(write, this, [text, ...rest.map(asBase64)]);
  },
  toString(encoding?: BufferEncoding, start?: number, end?: number): string {
    const text = decode.call(this, asBase64(encoding), start, end);
    return isUrlSafe(encoding) ? text.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '') : text;
  },
});

// These take any Uint8Array in Node, but only a Buffer in the library.
for (const name of ['copy', 'equals', 'indexOf', 'lastIndexOf'] as const) {
  const method = Buffer.prototype[name];
  Reflect.set(Buffer.prototype, name, function (this: unknown, first: unknown, ...rest: unknown[]) {
    const shared = first instanceof Uint8Array ? Buffer.from(first.buffer, first.byteOffset, first.length) : first;
    return Reflect.apply(method, this, [shared, ...rest]);
  });
}
// The library has only the spelling `UInt` for these.
for (const name of ['readBigUInt64BE', 'readBigUInt64LE', 'writeBigUInt64BE', 'writeBigUInt64LE'] as const) {
  Reflect.set(Buffer.prototype, name.replace('UInt', 'Uint'), Buffer.prototype[name]);
}
// esbuild has renamed the class.
Object.defineProperty(Buffer, 'name', { value: 'Buffer' });
