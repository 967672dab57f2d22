import { isA, isPlain } from '../history/realms.ts';

/**
 * A text that is equal for two values exactly when they have the same structure: primitives, arrays, bytes, dates, maps and
 * sets (in insertion order) and plain objects (in any order of properties).
 *
 * Insertion order counts because a model may depend on it: the Map of an LRU cache says which entry goes next.
 * Functions, symbols and other objects are compared by identity.
 */
export function structuralKey(value: unknown): string {
  return keyOf(value, 'inserted');
}

/** `structuralKey` for values that are only stored and returned: the order within maps and sets does not count. */
export function contentKey(value: unknown): string {
  return keyOf(value, 'sorted');
}

/** True for values that are identical, or have the same content. */
export function isSameContent(a: unknown, b: unknown): boolean {
  if (typeof a === 'object' && typeof b === 'object') return a === b || contentKey(a) === contentKey(b);
  return a === b || Object.is(a, b);
}

/** A key for a Map, which takes two such keys as equal exactly when `isSameContent` holds. */
export function mapKey(value: unknown): string | number {
  return typeof value === 'number' ? value : contentKey(value);
}

type EntryOrder = 'inserted' | 'sorted';

function keyOf(value: unknown, order: EntryOrder): string {
  switch (typeof value) {
    case 'string':
      return JSON.stringify(value);
    case 'number':
      return Object.is(value, -0) ? '-0' : String(value);
    case 'bigint':
      return `${value}n`;
    case 'boolean':
    case 'undefined':
      return String(value);
    case 'object':
      return value === null ? 'null' : objectKey(value, order);
    default:
      return identity(value as object);
  }
}

function objectKey(value: object, order: EntryOrder): string {
  if (Array.isArray(value)) return `[${value.map((element) => keyOf(element, order)).join()}]`;
  if (isPlain(value)) return plainKey(value, order);
  if (isA(value, 'Map') || isA(value, 'Set')) {
    const entries = [...value].map((entry) => keyOf(entry, order));
    return `${isA(value, 'Map') ? 'Map' : 'Set'}[${(order === 'sorted' ? entries.sort() : entries).join()}]`;
  }
  if (isA(value, 'Date')) return `Date(${value.toJSON()})`;
  if (isA(value, 'ArrayBuffer')) return `ArrayBuffer[${new Uint8Array(value).join()}]`;
  if (isA(value, 'DataView'))
    return `DataView[${new Uint8Array(value.buffer, value.byteOffset, value.byteLength).join()}]`;
  if (ArrayBuffer.isView(value)) {
    // A Buffer has the tag of a Uint8Array, so the two are equal if their bytes are.
    const elements = value as Uint8Array;
    return `${elements[Symbol.toStringTag]}[${elements.join()}]`;
  }
  return identity(value);
}

function plainKey(value: object, order: EntryOrder): string {
  let key = '';
  for (const name of Object.keys(value).sort()) {
    key += `${JSON.stringify(name)}:${keyOf((value as Record<string, unknown>)[name], order)},`;
  }
  return `{${key.slice(0, -1)}}`;
}

const identities = new WeakMap<object, number>();
let identitiesGiven = 0;

function identity(value: object): string {
  if (typeof value === 'symbol') return String(value);
  let id = identities.get(value);
  if (id === undefined) {
    id = ++identitiesGiven;
    identities.set(value, id);
  }
  return `#${id}`;
}
