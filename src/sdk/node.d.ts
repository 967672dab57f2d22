// biome-ignore-all lint/suspicious/noExplicitAny: as in Node's own types

/** The parts of Node that a simulated server has. Whatever is not declared here does not exist there. */

/// <reference lib="esnext.disposable" />

declare namespace NodeJS {
  /** A timer is a number that also has Node's methods. */
  type Timeout = number;
  type Timer = number;
  type Immediate = number;
  type EventEmitter = import('node:events').EventEmitter;

  interface ErrnoException extends Error {
    code?: string | undefined;
  }

  interface ProcessEnv {
    [name: string]: string | undefined;
  }

  interface WriteStream {
    readonly isTTY: boolean;
    write(chunk: string | Uint8Array, callback?: () => void): boolean;
  }

  /** It emits no events: an uncaught error ends the server, whoever listens. */
  interface Process extends EventEmitter {
    /** Your own variables, such as `VERBOSE`, where output is shown. There are none in grading. */
    readonly env: ProcessEnv;
    readonly argv: string[];
    readonly stdout: WriteStream;
    readonly stderr: WriteStream;
    readonly hrtime: { (since?: [number, number]): [number, number]; bigint(): bigint };
    cwd(): string;
    emitWarning(warning: string | Error): void;
    exit(code?: number): never;
    nextTick<Args extends unknown[]>(callback: (...args: Args) => unknown, ...args: Args): void;
    nextTick(callback: (nothing: undefined) => unknown): void;
    uptime(): number;
  }
}

declare const process: NodeJS.Process;

/** The methods of a timer. */
interface Number {
  /** Starts the timer again, also after it has fired. */
  refresh(): number;
  close(): number;
  ref(): number;
  unref(): number;
  hasRef(): boolean;
  /** Clears the timer at the end of the block that declares it with `using`. */
  [Symbol.dispose](): void;
}

// biome-ignore format: a list of words
type BufferEncoding = 'ascii' | 'utf8' | 'utf-8' | 'utf16le' | 'utf-16le' | 'ucs2' | 'ucs-2' | 'base64' | 'base64url'
  | 'latin1' | 'binary' | 'hex';

type BufferAccess<Kind extends string, Value, Place extends unknown[] = [offset?: number]> = Record<
  `read${Kind}`,
  (...place: Place) => Value
> &
  Record<`write${Kind}`, (value: Value, ...place: Place) => number>;

type BufferInteger = 'Int' | 'UInt' | 'Uint';

interface Buffer
  extends Uint8Array<ArrayBuffer>,
    BufferAccess<`${BufferInteger}8` | `${`${BufferInteger}${16 | 32}` | 'Float' | 'Double'}${'BE' | 'LE'}`, number>,
    BufferAccess<`${BufferInteger}${'BE' | 'LE'}`, number, [offset: number, byteLength: number]>,
    BufferAccess<`Big${BufferInteger}64${'BE' | 'LE'}`, bigint> {
  toString(encoding?: BufferEncoding, start?: number, end?: number): string;
  toJSON(): { type: 'Buffer'; data: number[] };
  write(text: string, encoding?: BufferEncoding): number;
  write(text: string, offset: number, encoding?: BufferEncoding): number;
  write(text: string, offset: number, length: number, encoding?: BufferEncoding): number;
  equals(other: Uint8Array): boolean;
  compare(target: Uint8Array, targetStart?: number, targetEnd?: number, start?: number, end?: number): -1 | 0 | 1;
  copy(target: Uint8Array, targetStart?: number, start?: number, end?: number): number;
  slice(start?: number, end?: number): Buffer;
  subarray(start?: number, end?: number): Buffer;
  fill(value: string | number | Uint8Array, start?: number, end?: number, encoding?: BufferEncoding): this;
  indexOf(value: string | number | Uint8Array, offset?: number, encoding?: BufferEncoding): number;
  lastIndexOf(value: string | number | Uint8Array, offset?: number, encoding?: BufferEncoding): number;
  includes(value: string | number | Uint8Array, offset?: number, encoding?: BufferEncoding): boolean;
  swap16(): this;
  swap32(): this;
  swap64(): this;
}

declare var Buffer: {
  prototype: Buffer;
  new (): never;
  from(data: string | ArrayLike<number> | { type: 'Buffer'; data: number[] }, encoding?: BufferEncoding): Buffer;
  from(buffer: ArrayBufferLike, offset?: number, length?: number): Buffer;
  of(...bytes: number[]): Buffer;
  alloc(size: number, fill?: string | number | Uint8Array, encoding?: BufferEncoding): Buffer;
  allocUnsafe(size: number): Buffer;
  concat(parts: readonly Uint8Array[], length?: number): Buffer;
  compare(a: Uint8Array, b: Uint8Array): -1 | 0 | 1;
  byteLength(data: string | BufferSource, encoding?: BufferEncoding): number;
  isBuffer(value: unknown): value is Buffer;
  isEncoding(encoding: string): encoding is BufferEncoding;
};

declare module 'node:assert' {
  type Message = string | Error;
  type Comparison = (actual: unknown, expected: unknown, message?: Message) => void;
  type Narrowing = <T>(actual: unknown, expected: T, message?: Message) => asserts actual is T;
  type Expected = string | object | ((error: any) => boolean);

  function assert(value: unknown, message?: Message): asserts value;
  namespace assert {
    class AssertionError extends Error {
      constructor(options: { message?: string; actual?: unknown; expected?: unknown; operator?: string });
      code: 'ERR_ASSERTION';
      actual: unknown;
      expected: unknown;
      operator: string;
      generatedMessage: boolean;
    }
    function ok(value: unknown, message?: Message): asserts value;
    function fail(message?: Message): never;
    function ifError(value: unknown): asserts value is null | undefined;
    function match(text: string, pattern: RegExp, message?: Message): void;
    function throws(work: () => unknown, expected?: Expected, message?: Message): void;
    function rejects(
      work: Promise<unknown> | (() => Promise<unknown>),
      expected?: Expected,
      message?: Message,
    ): Promise<void>;
    const equal: Comparison, notEqual: Comparison, deepEqual: Comparison, notDeepEqual: Comparison;
    const strictEqual: Narrowing,
      deepStrictEqual: Narrowing,
      notStrictEqual: Comparison,
      notDeepStrictEqual: Comparison;
    const doesNotMatch: typeof match, doesNotThrow: typeof throws, doesNotReject: typeof rejects;
    const strict: typeof assert;
  }
  export = assert;
}

declare module 'node:buffer' {
  type Buffer = globalThis.Buffer;
  const Buffer: typeof globalThis.Buffer, atob: typeof globalThis.atob, btoa: typeof globalThis.btoa;
}

declare module 'node:crypto' {
  type BinaryLike = string | ArrayBufferView;
  type UUID = ReturnType<Crypto['randomUUID']>;
  interface Hash {
    update(data: BinaryLike, encoding?: BufferEncoding): Hash;
    digest(): Buffer;
    digest(encoding: BufferEncoding): string;
    copy(): Hash;
  }
  /** @param algorithm md5, sha1, sha224, sha256, sha384 or sha512. */
  function createHash(algorithm: string): Hash;
  function createHmac(algorithm: string, key: BinaryLike): Hash;
  function getHashes(): string[];
  function hash(algorithm: string, data: BinaryLike, encoding?: BufferEncoding): string;
  function hash(algorithm: string, data: BinaryLike, encoding: 'buffer'): Buffer;
  function randomBytes(size: number): Buffer;
  function randomBytes(size: number, callback: (error: Error | null, bytes: Buffer) => void): void;
  function randomFillSync<T extends ArrayBufferView & ArrayLike<unknown>>(array: T, offset?: number, size?: number): T;
  function randomInt(max: number): number;
  function randomInt(min: number, max: number): number;
  function randomInt(max: number, callback: (error: Error | null, value: number) => void): void;
  function randomInt(min: number, max: number, callback: (error: Error | null, value: number) => void): void;
  function timingSafeEqual(a: Uint8Array, b: Uint8Array): boolean;
  const getRandomValues: Crypto['getRandomValues'], randomUUID: Crypto['randomUUID'], webcrypto: Crypto;
}

declare module 'node:events' {
  type NameIn<Events, Name> = string extends keyof Events ? string | symbol : Name;
  type Source = EventEmitter<any> | EventTarget;

  class EventEmitter<Events extends Record<keyof Events, any[]> = Record<string | symbol, any[]>> {
    on<Name extends keyof Events>(name: NameIn<Events, Name>, listener: (...args: Events[Name]) => void): this;
    once<Name extends keyof Events>(name: NameIn<Events, Name>, listener: (...args: Events[Name]) => void): this;
    off<Name extends keyof Events>(name: NameIn<Events, Name>, listener: (...args: Events[Name]) => void): this;
    addListener<Name extends keyof Events>(name: NameIn<Events, Name>, listener: (...args: Events[Name]) => void): this;
    removeListener<Name extends keyof Events>(
      name: NameIn<Events, Name>,
      listener: (...args: Events[Name]) => void,
    ): this;
    prependListener<Name extends keyof Events>(
      name: NameIn<Events, Name>,
      listener: (...args: Events[Name]) => void,
    ): this;
    prependOnceListener<Name extends keyof Events>(
      name: NameIn<Events, Name>,
      listener: (...args: Events[Name]) => void,
    ): this;
    emit<Name extends keyof Events>(name: NameIn<Events, Name>, ...args: Events[Name]): boolean;
    removeAllListeners(name?: keyof Events): this;
    listeners<Name extends keyof Events>(name: NameIn<Events, Name>): ((...args: Events[Name]) => unknown)[];
    rawListeners<Name extends keyof Events>(name: NameIn<Events, Name>): ((...args: Events[Name]) => unknown)[];
    listenerCount(name: keyof Events, listener?: (...args: never) => unknown): number;
    eventNames(): (string | symbol)[];
    setMaxListeners(count: number): this;
    getMaxListeners(): number;
  }
  namespace EventEmitter {
    export { EventEmitter };
    export let defaultMaxListeners: number;
    export function once(
      source: Source,
      name: string | symbol,
      options?: { signal?: AbortSignal | undefined },
    ): Promise<any[]>;
    export function on(
      source: Source,
      name: string | symbol,
      options?: { signal?: AbortSignal | undefined; close?: string[] },
    ): AsyncIterableIterator<any[]>;
    export function setMaxListeners(count?: number, ...sources: Source[]): void;
  }
  export = EventEmitter;
}

declare module 'node:path' {
  type ParsedPath = Record<'root' | 'dir' | 'base' | 'ext' | 'name', string>;
  function basename(path: string, suffix?: string): string;
  function dirname(path: string): string;
  function extname(path: string): string;
  function format(parts: Partial<ParsedPath>): string;
  function isAbsolute(path: string): boolean;
  function join(...parts: string[]): string;
  function normalize(path: string): string;
  function parse(path: string): ParsedPath;
  function relative(from: string, to: string): string;
  /** The working directory is `/`. */
  function resolve(...parts: string[]): string;
  const sep: '/', delimiter: ':', posix: typeof import('node:path');
}

declare module 'node:perf_hooks' {
  const performance: Performance;
}

declare module 'node:process' {
  export = process;
}

declare module 'node:timers' {
  const setTimeout: typeof globalThis.setTimeout, clearTimeout: typeof globalThis.clearTimeout;
  const setInterval: typeof globalThis.setInterval, clearInterval: typeof globalThis.clearInterval;
  const setImmediate: typeof globalThis.setImmediate, clearImmediate: typeof globalThis.clearImmediate;
}

declare module 'node:timers/promises' {
  interface TimerOptions {
    signal?: AbortSignal | undefined;
    ref?: boolean | undefined;
  }
  function setTimeout<T = void>(delayMs?: number, value?: T, options?: TimerOptions): Promise<T>;
  function setImmediate<T = void>(value?: T, options?: TimerOptions): Promise<T>;
  function setInterval<T = void>(delayMs?: number, value?: T, options?: TimerOptions): AsyncIterableIterator<T>;
  const scheduler: { wait(delayMs: number, options?: TimerOptions): Promise<void>; yield(): Promise<void> };
}

declare module 'node:util' {
  interface InspectOptions {
    breakLength?: number;
    colors?: boolean;
    compact?: boolean | number;
    customInspect?: boolean;
    depth?: number | null;
    getters?: boolean;
    maxArrayLength?: number | null;
    maxStringLength?: number | null;
    numericSeparator?: boolean;
    showHidden?: boolean;
    sorted?: boolean | ((a: string, b: string) => number);
  }
  function inspect(value: unknown, options?: InspectOptions): string;
  function inspect(value: unknown, showHidden: boolean, depth?: number | null, colors?: boolean): string;
  namespace inspect {
    const custom: unique symbol;
    let defaultOptions: InspectOptions;
  }
  function promisify(action: typeof setTimeout): typeof import('node:timers/promises').setTimeout;
  function promisify<Args extends unknown[], Result = void>(
    action: (...args: [...Args, (error: any, result: Result) => void]) => unknown,
  ): (...args: Args) => Promise<Result>;
  function promisify(action: (...args: never) => unknown): (...args: any[]) => Promise<any>;
  namespace promisify {
    const custom: unique symbol;
  }
  function callbackify<Args extends unknown[], Result>(
    action: (...args: Args) => Promise<Result>,
  ): (...args: [...Args, (error: Error | null, result: Result) => void]) => void;
  function debuglog(section: string): { (...data: unknown[]): void; enabled: boolean };
  function deprecate<Action extends (...args: never) => unknown>(action: Action, message: string): Action;
  function format(...data: unknown[]): string;
  function formatWithOptions(options: InspectOptions, ...data: unknown[]): string;
  function inherits(subclass: unknown, superclass: unknown): void;
  function isDeepStrictEqual(a: unknown, b: unknown): boolean;
  function stripVTControlCharacters(text: string): string;
  type TextDecoder = globalThis.TextDecoder;
  type TextEncoder = globalThis.TextEncoder;
  const TextDecoder: typeof globalThis.TextDecoder, TextEncoder: typeof globalThis.TextEncoder;
  const types: {
    isArrayBuffer(value: unknown): value is ArrayBuffer;
    isAsyncFunction(value: unknown): boolean;
    isDate(value: unknown): value is Date;
    isMap(value: unknown): value is Map<unknown, unknown>;
    isNativeError(value: unknown): value is Error;
    isPromise(value: unknown): value is Promise<unknown>;
    isRegExp(value: unknown): value is RegExp;
    isSet(value: unknown): value is Set<unknown>;
    isTypedArray(value: unknown): value is ArrayBufferView;
    isUint8Array(value: unknown): value is Uint8Array;
  };
}

// ---- Other names of the same modules ----

declare module 'node:assert/strict' {
  import same = require('node:assert');
  export = same;
}

declare module 'assert/strict' {
  import same = require('node:assert');
  export = same;
}

declare module 'assert' {
  import same = require('node:assert');
  export = same;
}

declare module 'buffer' {
  import same = require('node:buffer');
  export = same;
}

declare module 'crypto' {
  import same = require('node:crypto');
  export = same;
}

declare module 'events' {
  import same = require('node:events');
  export = same;
}

declare module 'path' {
  import same = require('node:path');
  export = same;
}

declare module 'perf_hooks' {
  import same = require('node:perf_hooks');
  export = same;
}

declare module 'process' {
  import same = require('node:process');
  export = same;
}

declare module 'timers' {
  import same = require('node:timers');
  export = same;
}

declare module 'timers/promises' {
  import same = require('node:timers/promises');
  export = same;
}

declare module 'util' {
  import same = require('node:util');
  export = same;
}
