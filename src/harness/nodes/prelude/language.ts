import { exp, log } from '../../../base/portable-math.ts';

/**
 * The language's globals that a node keeps. This is an allow-list, because nobody knows yet what future versions of
 * Node add.
 *
 * These globals are absent for a reason. `Atomics`, `SharedArrayBuffer` and `WebAssembly` have threads and memory of
 * their own. `WeakRef` and `FinalizationRegistry` show when the collector runs. `Intl` and `Temporal` answer with the
 * machine's locale and the version of its ICU data. `DisposableStack` and the like are in
 * newer versions only: a submission that needs them would pass on one machine and fail on the next.
 */
// biome-ignore format: a list of words
const GLOBALS = new Set([
  'AggregateError', 'Array', 'ArrayBuffer', 'BigInt', 'BigInt64Array', 'BigUint64Array', 'Boolean', 'DataView', 'Date',
  'Error', 'EvalError', 'Float32Array', 'Float64Array', 'Function', 'Infinity', 'Int16Array', 'Int32Array', 'Int8Array',
  'JSON', 'Map', 'Math', 'NaN', 'Number', 'Object', 'Promise', 'Proxy', 'RangeError', 'ReferenceError', 'Reflect',
  'RegExp', 'Set', 'String', 'Symbol', 'SyntaxError', 'TypeError', 'URIError', 'Uint16Array', 'Uint32Array',
  'Uint8Array', 'Uint8ClampedArray', 'WeakMap', 'WeakSet', 'console', 'decodeURI', 'decodeURIComponent', 'encodeURI',
  'encodeURIComponent', 'escape', 'eval', 'globalThis', 'isFinite', 'isNaN', 'parseFloat', 'parseInt', 'undefined',
  'unescape',
]);

export const IteratorPrototype = Object.getPrototypeOf(Object.getPrototypeOf([].values()));

/** The methods up to ES2025 that Node 20 lacks, and `Array.fromAsync`. `newer-language.ts` supplies them. */
// biome-ignore format: a list of words
export const ES2025: readonly (readonly [object: object, ...members: string[]])[] = [
  [Array, 'fromAsync'],
  [ArrayBuffer.prototype, 'transfer', 'transferToFixedLength'],
  [DataView.prototype, 'getFloat16', 'setFloat16'],
  [IteratorPrototype, 'map', 'filter', 'take', 'drop', 'flatMap', 'reduce', 'toArray', 'forEach', 'some', 'every', 'find'],
  [Map, 'groupBy'],
  [Math, 'f16round'],
  [Object, 'groupBy'],
  [Promise, 'withResolvers', 'try'],
  [RegExp, 'escape'],
  [Set.prototype, 'union', 'intersection', 'difference', 'symmetricDifference', 'isSubsetOf', 'isSupersetOf',
    'isDisjointFrom'],
];

/** Members of built-ins that are younger than Node 20. `Symbol.dispose` is one as well, but cannot be deleted. */
// biome-ignore format: a list of words
const YOUNGER: readonly (readonly [object: object, ...members: PropertyKey[]])[] = [
  ...ES2025,
  [ArrayBuffer.prototype, 'detached'],
  [Date.prototype, 'toTemporalInstant'],
  [Error, 'isError'],
  [IteratorPrototype, 'constructor', Symbol.toStringTag],
  [JSON, 'rawJSON', 'isRawJSON'],
  [Map.prototype, 'getOrInsert', 'getOrInsertComputed'],
  [Math, 'sumPrecise'],
  [Uint8Array, 'fromBase64', 'fromHex'],
  [Uint8Array.prototype, 'toBase64', 'toHex', 'setFromBase64', 'setFromHex'],
  [WeakMap.prototype, 'getOrInsert', 'getOrInsertComputed'],
];

/**
 * Makes the language of a node the same on every supported version of Node and on every machine. The language is that
 * of Node 20, without the parts that are not deterministic or lead out of a closed world.
 *
 * `Error.captureStackTrace` and `prepareStackTrace` stay: call sites belong to the realm, and V8 hides the functions
 * and receivers of other realms. The time zone cannot be pinned from inside a realm: the host sets TZ=UTC.
 */
export function levelLanguage(global: typeof globalThis): void {
  for (const name of Object.getOwnPropertyNames(global)) {
    if (!GLOBALS.has(name)) Reflect.deleteProperty(global, name);
  }
  for (const [object, ...members] of YOUNGER) {
    for (const member of members) Reflect.deleteProperty(object, member);
  }
  Object.assign(global.Math, { exp: (x: number) => exp(+x), log: (x: number) => log(+x) });
  pinLocale(global);
}

const LOCALE = 'en-US';

/** The methods whose first argument is a locale. */
const TAKE_LOCALE: readonly (readonly [prototype: object, ...methods: string[]])[] = [
  [String.prototype, 'toLocaleLowerCase', 'toLocaleUpperCase'],
  [Number.prototype, 'toLocaleString'],
  [BigInt.prototype, 'toLocaleString'],
  [Date.prototype, 'toLocaleString', 'toLocaleDateString', 'toLocaleTimeString'],
];

/** Calls that name no locale use `LOCALE`. The machine's own locale would order and print differently. */
function pinLocale(global: typeof globalThis): void {
  const { apply } = Reflect;
  const { localeCompare } = global.String.prototype;
  // An assignment leaves the replaced members not enumerable.
  Object.assign(global.String.prototype, {
    localeCompare(this: string, that: string, locales: string = LOCALE, options?: object) {
      return apply(localeCompare, this, [that, locales, options]);
    },
  });
  for (const [prototype, ...names] of TAKE_LOCALE) {
    for (const name of names) {
      const original = Reflect.get(prototype, name);
      Object.assign(prototype, {
        [name](this: unknown, locales: unknown = LOCALE, options?: unknown) {
          return apply(original, this, [locales, options]);
        },
      });
    }
  }
}
