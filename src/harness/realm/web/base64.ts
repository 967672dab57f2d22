import { DOMException } from './dom-exception.ts';

const DIGITS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';

/** Base64 → a string of bytes. White space is skipped, and padding may be missing. */
export function atob(text: unknown): string {
  let digits = `${text}`.replaceAll(/[\t\n\f\r ]/g, '');
  if (digits.length % 4 === 0) digits = digits.replace(/={1,2}$/, '');
  if (digits.length % 4 === 1 || /[^A-Za-z0-9+/]/.test(digits)) throw invalid('atob needs Base64');
  let bytes = '';
  let bits = 0;
  for (let i = 0; i < digits.length; i++) {
    bits = (bits << 6) | DIGITS.indexOf(digits.charAt(i));
    // The second, third and fourth digit of a group complete a byte each.
    if (i % 4 > 0) bytes += String.fromCharCode((bits >> (6 - 2 * (i % 4))) & 0xff);
  }
  return bytes;
}

/** A string of bytes → Base64. */
export function btoa(text: unknown): string {
  const bytes = `${text}`;
  let digits = '';
  for (let i = 0; i < bytes.length; i += 3) {
    const [first, second, third] = [bytes.charCodeAt(i), bytes.charCodeAt(i + 1), bytes.charCodeAt(i + 2)];
    if (first > 0xff || second > 0xff || third > 0xff) throw invalid('btoa needs characters up to U+00FF');
    // Behind the end of the text, a character code is NaN, which counts as 0 here.
    const bits = (first << 16) | (second << 8) | third;
    for (const shift of [18, 12, 6, 0]) digits += DIGITS.charAt((bits >> shift) & 0x3f);
  }
  const padding = (3 - (bytes.length % 3)) % 3;
  return digits.slice(0, digits.length - padding) + '='.repeat(padding);
}

function invalid(message: string): DOMException {
  return new DOMException(message, 'InvalidCharacterError');
}
