import { readableBytes, unpackedBytes } from '../../../base/packed-text.ts';
import { shownText } from '../../../base/shown-text.ts';

export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json };

/** A text in JSON, or a number. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
/** JSON without these needs no more than parsing. */
const UNUSUAL = /[^\x20-\x7e]|\d{16}/;

/**
 * Reads JSON of a node for people. Texts of Go programs are unpacked, and characters that could mislead are named. A whole
 * number that is too large for JavaScript becomes a text with all its digits. What is no JSON is returned as one text.
 */
export function readJson(text: string): Json {
  try {
    const value = JSON.parse(text) as Json;
    return UNUSUAL.test(text) ? (JSON.parse(text.replaceAll(TOKEN, readable)) as Json) : value;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    return shownText(text, Number.POSITIVE_INFINITY);
  }
}

/** Is the text a whole number with more digits than JavaScript keeps? */
export function isLargeNumber(text: string): boolean {
  return /^-?[1-9]\d{15,19}$/.test(text) && !Number.isSafeInteger(Number(text));
}

function readable(token: string): string {
  if (!token.startsWith('"')) return isLargeNumber(token) ? `"${token}"` : token;
  // A packed text has no backslash.
  const text = token.includes('\\') ? (JSON.parse(token) as string) : readableBytes(unpackedBytes(token.slice(1, -1)));
  return JSON.stringify(shownText(text, Number.POSITIVE_INFINITY));
}
