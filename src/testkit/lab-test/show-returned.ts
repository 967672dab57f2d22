const CHARS_MAX = 200;

/** The malformed result of a call. It has come as JSON, which has one word for `null` and `undefined`. */
export function showReturned(json: string): string {
  return json === 'null' ? 'nothing (undefined or null)' : json.slice(0, CHARS_MAX);
}
