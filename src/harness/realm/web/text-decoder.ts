/** Bytes that are turned into characters at a time: a call takes no more arguments than the stack holds. */
const CHUNK_BYTES = 4096;

/** The bytes of a character beyond ASCII, or as many as are there of a broken one (Unicode, table 3-7). */
const CHARACTER = new RegExp(
  [
    '[\xc2-\xdf][\x80-\xbf]?',
    '\xe0(?:[\xa0-\xbf][\x80-\xbf]?)?',
    '\xed(?:[\x80-\x9f][\x80-\xbf]?)?',
    '[\xe1-\xef][\x80-\xbf]{0,2}',
    '\xf0(?:[\x90-\xbf][\x80-\xbf]{0,2})?',
    '\xf4(?:[\x80-\x8f][\x80-\xbf]{0,2})?',
    '[\xf1-\xf3][\x80-\xbf]{0,3}',
    '[\x80-\xff]',
  ].join('|'),
  'g',
);

const BEGUN_CHARACTER = /(?:[\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/;

interface DecoderOptions {
  fatal?: boolean;
  ignoreBOM?: boolean;
}

/** UTF-8 → strings. */
export class TextDecoder {
  readonly encoding = 'utf-8';
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  /** The bytes of a character that the next piece of a stream completes. */
  #held = '';
  #hasBegun = false;

  constructor(label = 'utf-8', { fatal = false, ignoreBOM = false }: DecoderOptions = {}) {
    if (!/^\s*utf-?8\s*$/i.test(label)) throw new RangeError(`TextDecoder reads UTF-8 only, not ${label}`);
    this.fatal = fatal;
    this.ignoreBOM = ignoreBOM;
  }

  decode(input: ArrayBuffer | ArrayBufferView = new Uint8Array(), options?: { stream?: boolean }): string {
    const binary = this.#held + binaryOf(input);
    this.#held = options?.stream ? (BEGUN_CHARACTER.exec(binary.slice(-3))?.[0] ?? '') : '';
    const text = this.#decodeBinary(binary.slice(0, binary.length - this.#held.length));
    const hasMark = !this.#hasBegun && text.startsWith('\ufeff') && !this.ignoreBOM;
    this.#hasBegun = options?.stream === true && (this.#hasBegun || text !== '');
    return hasMark ? text.slice(1) : text;
  }

  #decodeBinary(binary: string): string {
    try {
      return decodeURIComponent(escape(binary));
    } catch {
      if (this.fatal) throw new TypeError('the bytes are not UTF-8');
      return binary.replaceAll(CHARACTER, decodeCharacter);
    }
  }
}

function decodeCharacter(binary: string): string {
  try {
    return decodeURIComponent(escape(binary));
  } catch {
    return '\ufffd';
  }
}

/** Bytes as a string with a character for each. */
function binaryOf(input: ArrayBuffer | ArrayBufferView): string {
  if (!ArrayBuffer.isView(input) && !(input instanceof ArrayBuffer)) {
    throw new TypeError('TextDecoder needs an ArrayBuffer or a view of one');
  }
  const bytes = ArrayBuffer.isView(input)
    ? new Uint8Array(input.buffer, input.byteOffset, input.byteLength)
    : new Uint8Array(input);
  let binary = '';
  for (let i = 0; i < bytes.length; i += CHUNK_BYTES) {
    // Spread, the bytes would go through an iterator, which takes several times as long.
    binary += String.fromCharCode.apply(undefined, bytes.subarray(i, i + CHUNK_BYTES) as unknown as number[]);
  }
  return binary;
}
