import { DOMException } from './dom-exception.ts';

type Copies = Map<unknown, object>;

const ERRORS = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
/** Classes whose instances have no copy. V8 copies boxed primitives; no program of ours needs them. */
const UNCLONEABLE = [Promise, WeakMap, WeakSet, Boolean, Number, String, Symbol, BigInt];

/**
 * A deep copy of data: plain objects, arrays, `Map`, `Set`, `Date`, `RegExp`, errors, buffers and their views, with
 * cycles and shared references. An instance of a class becomes a plain object.
 *
 * This is own code, because `@ungap/structured-clone`, the package for it, takes several times as long.
 *
 * @throws DOMException `DataCloneError` for functions, symbols, promises and the like.
 */
export function structuredClone(value: unknown): unknown {
  return copyOf(value, new Map());
}

function copyOf(value: unknown, copies: Copies): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw uncloneable(String(value));
  if (typeof value !== 'object' || value === null) return value;
  return copies.get(value) ?? copyObject(value, copies);
}

/** A copy is remembered before the parts of its original are copied, because they may refer back to the original. */
function copyObject(value: object, copies: Copies): object {
  if (Array.isArray(value)) return copyProperties(value, new Array(value.length), copies);
  if (Object.getPrototypeOf(value) === Object.prototype) return copyProperties(value, {}, copies);
  if (value instanceof Map) {
    const copy = new Map();
    copies.set(value, copy);
    for (const [key, item] of [...value]) copy.set(copyOf(key, copies), copyOf(item, copies));
    return copy;
  }
  if (value instanceof Set) {
    const copy = new Set();
    copies.set(value, copy);
    for (const item of [...value]) copy.add(copyOf(item, copies));
    return copy;
  }
  if (value instanceof Error) return copyError(value, copies);
  const copy = copyWhole(value, copies);
  if (copy === undefined) return copyProperties(value, {}, copies);
  copies.set(value, copy);
  return copy;
}

function copyProperties(value: object, copy: object, copies: Copies): object {
  copies.set(value, copy);
  for (const key of Object.keys(value)) {
    const item = copyOf((value as Record<string, unknown>)[key], copies);
    // An assignment would set the prototype.
    if (key === '__proto__')
      Object.defineProperty(copy, key, { value: item, enumerable: true, writable: true, configurable: true });
    else (copy as Record<string, unknown>)[key] = item;
  }
  return copy;
}

function copyError(value: Error, copies: Copies): Error {
  const Kind = ERRORS.find((kind) => value instanceof kind) ?? Error;
  const copy = new Kind(value.message);
  copies.set(value, copy);
  Object.defineProperty(copy, 'stack', { value: value.stack });
  if ('cause' in value) Object.defineProperty(copy, 'cause', { value: copyOf(value.cause, copies) });
  return copy;
}

/**
 * The copy of an object whose parts cannot refer back to it; undefined for an instance of the program's own classes.
 */
function copyWhole(value: object, copies: Copies): object | undefined {
  if (value instanceof Date) return new Date(value.getTime());
  if (value instanceof RegExp) return new RegExp(value.source, value.flags);
  if (value instanceof ArrayBuffer) return value.slice(0);
  if (ArrayBuffer.isView(value)) {
    const { buffer, byteOffset, byteLength } = value;
    const [name, length] =
      value instanceof DataView
        ? ['DataView', byteLength]
        : [(value as Uint8Array)[Symbol.toStringTag], (value as Uint8Array).length];
    const View: Uint8ArrayConstructor = Reflect.get(globalThis, name);
    return new View(copyOf(buffer, copies) as ArrayBuffer, byteOffset, length);
  }
  if (UNCLONEABLE.some((kind) => value instanceof kind)) throw uncloneable(`a ${value.constructor.name}`);
  return undefined;
}

function uncloneable(description: string): DOMException {
  return new DOMException(`${description} could not be cloned`, 'DataCloneError');
}
