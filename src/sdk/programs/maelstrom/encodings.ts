interface Encoding {
  encode(text: string): Uint8Array;
  decode(bytes: Uint8Array): string;
}

const utf8: Encoding = {
  encode: (text) => new TextEncoder().encode(text),
  decode: (bytes) => new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes),
};
export const latin1: Encoding = {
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

export function encodingCalled(name = 'utf8'): Encoding {
  const encoding = ENCODINGS[name.toLowerCase().replace('-', '')];
  if (encoding === undefined)
    throw new TypeError(`labs has no encoding '${name}': use ${Object.keys(ENCODINGS).join(', ')}`);
  return encoding;
}
