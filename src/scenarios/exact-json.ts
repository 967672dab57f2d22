/** JSON whose integers keep all their digits. */

// The pages' code sees this file, with the older types of browsers.
const { parse, rawJSON } = JSON as JSON & { rawJSON(text: string): object };

/** No shorter number is too large. */
const MANY_DIGITS = /\d{16}/;

/** @param large makes the value of an integer that a number cannot hold; by default, `JSON.stringify` writes that value as it was. */
export function parseExactly(text: string, large: (digits: string) => unknown = rawJSON): unknown {
  if (!MANY_DIGITS.test(text)) return parse(text);
  return parse(text, (_: string, value: unknown, { source = '' }: { source?: string } = {}) =>
    /^-?\d+$/.test(source) && !Number.isSafeInteger(value) ? large(source) : value,
  );
}

/** A value that `JSON.stringify` writes with all the digits of an integer. */
export function writable(integer: bigint): object {
  return rawJSON(String(integer));
}

/** Undoes the escapes of characters outside ASCII, so that the text is what `JSON.stringify` writes for the value. */
export function fromAscii(json: string): string {
  return json.includes('\\u') ? JSON.stringify(parseExactly(json)) : json;
}
