import { isA, isPlain } from '../history/realms.ts';

/** Sizes in V8 on a 64-bit machine. An entry of a Map or a Set includes its share of the table's free space. */
export const ENTRY_BYTES = 48;
const SLOT_BYTES = 8;
const HEADER_BYTES = 16;
const OBJECT_BYTES = 48;
/** An empty Map, Set or typed array. */
const COLLECTION_BYTES = 184;

const TWO_BYTE_CHARACTER = /[\u0100-\uffff]/;

/**
 * Estimates the memory that keeping a value takes. Private fields and closures are invisible.
 *
 * A string counts wherever it occurs, because a program cannot tell a shared string from a copy.
 *
 * @param counted objects that are kept already, and cost nothing; the objects of this value are added
 */
export function retainedBytes(value: unknown, counted: Set<object>): number {
  const unvisited: object[] = [];
  let bytes = 0;
  const count = (part: unknown): void => {
    bytes += SLOT_BYTES;
    if (typeof part !== 'object' || part === null) bytes += primitiveBytes(part);
    else if (!counted.has(part)) {
      counted.add(part);
      unvisited.push(part);
    }
  };
  const countProperties = (object: object): void => {
    // An object with many properties is a hash table, too.
    const values = Object.values(object);
    bytes += values.length * (ENTRY_BYTES - SLOT_BYTES);
    values.forEach(count);
  };
  count(value);
  for (const object of unvisited) {
    bytes += OBJECT_BYTES + ENTRY_BYTES;
    if (Array.isArray(object)) object.forEach(count);
    else if (isPlain(object)) countProperties(object);
    else if (isA(object, 'ArrayBuffer')) bytes += object.byteLength;
    else if (ArrayBuffer.isView(object)) {
      bytes += COLLECTION_BYTES;
      count(object.buffer);
    } else if (isA(object, 'Map') || isA(object, 'Set')) {
      bytes += COLLECTION_BYTES + object.size * (ENTRY_BYTES - 2 * SLOT_BYTES);
      for (const key of object.keys()) count(key);
      if (isA(object, 'Map')) object.forEach(count);
    } else {
      countProperties(object);
    }
  }
  return bytes;
}

function primitiveBytes(value: unknown): number {
  if (typeof value === 'string') return HEADER_BYTES + value.length * (TWO_BYTE_CHARACTER.test(value) ? 2 : 1);
  if (typeof value === 'bigint') return HEADER_BYTES + (value.toString(16).length >> 1);
  return typeof value === 'number' && (value | 0) !== value ? HEADER_BYTES : 0;
}
