import { NESTING_MAX, tooDeepAt } from '../../base/read-input.ts';

/** A member of an object that is not what it should be; the message says what was expected. */
export class Unexpected extends Error {
  override readonly name = 'Unexpected';
}

export const SHALLOW_VALUE = `a value whose brackets are nested at most ${NESTING_MAX} deep`;

/** Finds every number that JavaScript may round to another whole number, and some texts. */
const MAY_BE_LONG = /\d{16}|\d[eE]\+?\d/;
const STRING_OR_NUMBER = /"[^"\\]*(?:\\.[^"\\]*)*"|(-?\d+)(?:\.(\d+))?(?:[eE]([+-]?\d+))?/g;

/**
 * Reads JSON. A whole number beyond 2^53 becomes the string of its digits, as in EDN: JavaScript would round it, and so make
 * different values equal. Any smaller number is the nearest double (RFC 8259 §6).
 *
 * @throws SyntaxError for a text that is no JSON, and Unexpected for a number that is neither of these, or too deep a value.
 */
export function parseExactJson(text: string): unknown {
  if (text.length > NESTING_MAX && tooDeepAt(text) !== undefined) throw new Unexpected(SHALLOW_VALUE);
  const value: unknown = JSON.parse(text);
  return MAY_BE_LONG.test(text) ? JSON.parse(text.replaceAll(STRING_OR_NUMBER, exactToken)) : value;
}

function exactToken(token: string, whole: string | undefined, fraction = '', exponent = '0'): string {
  if (whole === undefined || Math.abs(Number(token)) <= Number.MAX_SAFE_INTEGER) return token;
  if (token === whole) return `"${whole}"`;
  const [digits, zeros] = [whole + fraction, Number(exponent) - fraction.length];
  if (!Number.isFinite(Number(token)) || (zeros < 0 && /[1-9]/.test(digits.slice(zeros))))
    throw new Unexpected(`a whole number, or one below 2^53, in place of ${token.slice(0, 40)}`);
  return `"${BigInt(zeros < 0 ? digits.slice(0, zeros) : digits + '0'.repeat(zeros))}"`;
}
