import { exp, log } from '../../../base/portable-math.ts';

/**
 * The language's globals that a node keeps. This is an allow-list, because nobody knows yet what future versions of
 * Node add.
 *
 * These globals are absent for a reason. `Atomics`, `SharedArrayBuffer` and `WebAssembly` have threads and memory of
 * their own. `WeakRef` and `FinalizationRegistry` show when the collector runs. `Intl` and `Temporal` answer with the
 * machine's locale and the version of its ICU data.
 */
// biome-ignore format: a list of words
const GLOBALS = new Set([
  'AggregateError', 'Array', 'ArrayBuffer', 'AsyncDisposableStack', 'BigInt', 'BigInt64Array', 'BigUint64Array', 'Boolean',
  'DataView', 'Date', 'DisposableStack', 'Error', 'EvalError', 'Float16Array', 'Float32Array', 'Float64Array', 'Function',
  'Infinity', 'Int16Array', 'Int32Array', 'Int8Array', 'Iterator', 'JSON', 'Map', 'Math', 'NaN', 'Number', 'Object',
  'Promise', 'Proxy', 'RangeError', 'ReferenceError', 'Reflect', 'RegExp', 'Set', 'String', 'SuppressedError', 'Symbol',
  'SyntaxError', 'TypeError', 'URIError', 'Uint16Array', 'Uint32Array', 'Uint8Array', 'Uint8ClampedArray', 'WeakMap',
  'WeakSet', 'console', 'decodeURI', 'decodeURIComponent', 'encodeURI', 'encodeURIComponent', 'escape', 'eval',
  'globalThis', 'isFinite', 'isNaN', 'parseFloat', 'parseInt', 'undefined', 'unescape',
]);

/** Members of built-ins that a node loses. The first leads to `Temporal`, and Node 26 lacks the second. */
const ABSENT: readonly (readonly [object: object, member: string])[] = [
  [Date.prototype, 'toTemporalInstant'],
  [Math, 'sumPrecise'],
];

/**
 * Makes the language of a node the same on every supported version of Node and on every machine. The language is that
 * of Node 26, without the parts that are not deterministic or lead out of a closed world.
 *
 * `Error.captureStackTrace` and `prepareStackTrace` stay: call sites belong to the realm, and V8 hides the functions
 * and receivers of other realms. The time zone cannot be pinned from inside a realm: the host sets TZ=UTC.
 */
export function levelLanguage(global: typeof globalThis): void {
  for (const name of Object.getOwnPropertyNames(global)) {
    if (!GLOBALS.has(name)) Reflect.deleteProperty(global, name);
  }
  for (const [object, member] of ABSENT) Reflect.deleteProperty(object, member);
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
