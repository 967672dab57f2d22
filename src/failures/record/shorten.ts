import { cutMiddle } from '../../base/cut-middle.ts';
import { shortenPair } from '../../base/shorten-pair.ts';
import { isLargeNumber } from '../../testkit/lab-test/observed-run/read-json.ts';
import type { Json } from '../../testkit/lab-test/observed-run/recorded-run.ts';

/** JSON for one line. What is long loses its middle, because appended values differ at their end. */
export function shorten(value: Json, mostChars = 32, innerChars: number = INNER_CHARS_MAX): string {
  return cutMiddle(show(value, 0, innerChars), mostChars);
}

/** The same for two values side by side. Both keep the part in which they differ. */
export function shortenBoth(one: Json, other: Json, mostChars = 32): [string, string] {
  const whole = (value: Json) => show(value, 0, Number.POSITIVE_INFINITY);
  return shortenPair(whole(one), whole(other), mostChars);
}

/** Values are shown to this depth. */
const DEPTH_MAX = 12;
/** A longer text within a value is cut, so that the fields around it stay. */
const INNER_CHARS_MAX = 40;

function show(value: Json, depth: number, innerChars: number): string {
  if (depth > DEPTH_MAX) return '…';
  if (typeof value === 'string' && isLargeNumber(value)) return value;
  if (typeof value === 'string' && depth > 0) return cutMiddle(JSON.stringify(value), innerChars);
  if (Array.isArray(value)) return `[${value.map((item) => show(item, depth + 1, innerChars)).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  return `{${Object.entries(value)
    .map(([name, item]) => `${name}: ${show(item, depth + 1, innerChars)}`)
    .join(', ')}}`;
}
