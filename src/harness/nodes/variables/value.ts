import { shortenPair } from '../../../base/shorten-pair.ts';

/**
 * A value of the student's program, in any language. A number, a string or anything else without parts is its text in that
 * language: `3`, `"x"`, `nil`. The script of a page uses this file, too.
 */
export type Value = string | Compound;

export interface Compound {
  kind: 'list' | 'map' | 'struct';
  /** Names of the fields, or texts of the keys; empty for a list. */
  keys: readonly string[];
  items: readonly Value[];
  /** The number of further items: the first ones of a list, or any of a map. */
  unread?: number;
}

/** Stands for a value that is too deep or too large to read. */
export const UNREAD = '…';

/** Limits of what is read of one node. */
export const READ_MAX = { depth: 12, items: 20_000, values: 200_000, stringChars: 120 } as const;

/** The part of a path that leads to an item: `.log`, `[3]`, `["key"]`. Paths begin with the name of a root, without a dot. */
export function segmentOf({ kind, keys }: Compound, index: number): string {
  return kind === 'struct' ? `.${keys[index]}` : `[${kind === 'list' ? index : keys[index]}]`;
}

export function showPath(segments: readonly string[]): string {
  return segments.join('').replace(/^\./, '');
}

/** A string in quotes. A long one keeps both ends, because appends change the last. */
export function quoted(length: number, slice: (from: number, to: number) => string): string {
  if (length <= READ_MAX.stringChars) return JSON.stringify(slice(0, length));
  const half = READ_MAX.stringChars / 2;
  return `${JSON.stringify(`${slice(0, half)}…${slice(length - half, length)}`)} (length ${length})`;
}

/** A shorter piece of a value would say nothing. */
const LEAST_CHARS = 16;

/** A value on one line of about so many characters. A long list shows its end. */
export function showValue(value: Value, chars: number = 60): string {
  if (typeof value === 'string') {
    const half = Math.floor(Math.max(LEAST_CHARS, chars) / 2);
    return value.length > 2 * half + 1 ? `${value.slice(0, half)}…${value.slice(-half)}` : value;
  }
  const { kind, keys, items, unread = 0 } = value;
  const texts: string[] = [];
  for (let left = chars; texts.length < items.length && left > 0;) {
    const index = kind === 'list' ? items.length - 1 - texts.length : texts.length;
    const text = `${kind === 'list' ? '' : `${keys[index]}: `}${showValue(items[index]!, left)}`;
    if (texts.length > 0 && text.length > left) break;
    texts.push(text);
    left -= text.length + 2;
  }
  const more = items.length + unread - texts.length;
  const rest = more > 0 ? [kind === 'struct' ? '…' : `… ${more} more`] : [];
  return kind === 'list' ? `[${[...rest, ...texts.reverse()].join(', ')}]` : `{${[...texts, ...rest].join(', ')}}`;
}

/** A text that is equal for equal values, whatever the order of a struct's fields, which depends on what its variable has held before. */
export function contentOf(value: Value): string {
  if (typeof value === 'string') return JSON.stringify(value);
  const parts = value.items.map((item, index) => `${JSON.stringify(value.keys[index] ?? '')}:${contentOf(item)}`);
  return `${value.kind}${value.unread ?? ''}{${value.kind === 'list' ? parts : parts.sort()}}`;
}

/** Undefined stands for a variable that does not exist. */
export function areEqual(a: Value | undefined, b: Value | undefined): boolean {
  if (typeof a !== 'object' || typeof b !== 'object') return a === b;
  return a.items.length === b.items.length && contentOf(a) === contentOf(b);
}

/** A value before and after a change. If both would be shortened to the same text, each shows the first part that differs. */
export function showChange(before: Value | undefined, after: Value | undefined, chars: number): (string | undefined)[] {
  const texts = [before, after].map((value) => (value === undefined ? undefined : showValue(value, chars)));
  if (areEqual(before, after)) return [texts[1], texts[1]];
  if (before === undefined || after === undefined || texts[0] !== texts[1]) return texts;
  if (typeof before !== 'string' && typeof after !== 'string') return differingParts(before, after, chars) ?? texts;
  if (typeof before !== 'string' || typeof after !== 'string') return texts;
  return shortenPair(before, after, Math.max(LEAST_CHARS, chars));
}

function differingParts(before: Compound, after: Compound, chars: number): string[] | undefined {
  const byKey = ({ keys, items }: Compound) => new Map(items.map((item, index) => [keys[index] ?? `${index}`, item]));
  const [old, now] = [byKey(before), byKey(after)];
  const [open, close] = before.kind === 'list' ? '[]' : '{}';
  for (const key of new Set([...old.keys(), ...now.keys()])) {
    const texts = showChange(old.get(key), now.get(key), chars);
    const rest = Math.max(old.size, now.size) > 1 ? ', …' : '';
    if (texts[0] !== texts[1])
      return texts.map((text) => `${open}${text === undefined ? `no ${key}` : `${key}: ${text}`}${rest}${close}`);
  }
  return undefined;
}
