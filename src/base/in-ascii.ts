const BEYOND_ASCII = /[\u007f-\uffff]/;
const ALL_BEYOND_ASCII = new RegExp(BEYOND_ASCII, 'g');

/** The same JSON with one byte for each character: all others are escaped. */
export function inAscii(json: string): string {
  // The test takes a fraction of the time of a replacement that finds nothing.
  if (!BEYOND_ASCII.test(json)) return json;
  return json.replace(ALL_BEYOND_ASCII, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);
}
