import { textOrBytes } from './decode-text.ts';
import { showWallTime } from './go-time.ts';

/** `AppendPacked` in `src/languages/go/guest/node/json.go` writes these characters, and those below a space, as `~` and one more. */
const PACKED = '"\\~';
const FIRST_CODE = 0xa0;

/** The bytes of a text that a Go program has put into a message, one in each character. */
export function unpackedBytes(text: string): string {
  return text.replaceAll(/~([\xa0-\xc2])/g, (_pair, second: string) => {
    const code = second.charCodeAt(0) - FIRST_CODE;
    return PACKED[code - 0x20] ?? String.fromCharCode(code);
  });
}

/** Bytes as the text that they are in UTF-8. Anything else stays as it is. */
export function textOfBytes(bytes: string): string {
  if (!/[\x80-\xff]/.test(bytes) || /[\u0100-\uffff]/.test(bytes)) return bytes;
  return textOrBytes(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

/** Bytes of a Go program for people: a `time.Time` as a time, and anything else as text. */
export function readableBytes(bytes: string): string {
  if (bytes.length !== 15 || !bytes.startsWith('\x01\0\0\0')) return textOfBytes(bytes);
  const view = new DataView(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)).buffer);
  return showWallTime(view.getBigInt64(1), BigInt(view.getUint32(9)));
}

/** A message that cites JSON of a Go program, with the quotes inside its texts written as JSON writes them. */
export function withQuotes(message: string): string {
  return message.replaceAll('~\xc0', '\\"');
}

/** The inverse of {@link unpackedBytes}. */
export function packedBytes(bytes: string): string {
  return bytes.replaceAll(/[^ -\xff]|["\\~]/g, (byte) => {
    const code = byte < ' ' ? byte.charCodeAt(0) : 0x20 + PACKED.indexOf(byte);
    return `~${String.fromCharCode(FIRST_CODE + code)}`;
  });
}
