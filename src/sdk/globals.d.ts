/**
 * The globals of a simulated node beyond those of the language: for a workspace without the
 * DOM's types or Node's. All of them are deterministic: time is the simulation's, random values come from the seed.
 *
 * There is no `require`, `fetch`, `Intl`, `WeakRef`, `SharedArrayBuffer` or `WebAssembly`.
 */

/// <reference path="./node.d.ts" />

// ---- Timers, on virtual time ----

/** Runs `callback` after `delayMs` of virtual time (at least 1). Returns the timer's id. */
declare function setTimeout<Args extends unknown[]>(
  callback: (...args: Args) => unknown,
  delayMs?: number,
  ...args: Args
): number;
/** For the resolver of a promise: `await new Promise((resolve) => setTimeout(resolve, 50))`. */
declare function setTimeout(callback: (nothing: undefined) => unknown, delayMs?: number): number;
declare function clearTimeout(timerId: number | undefined | null): void;
declare function setInterval<Args extends unknown[]>(
  callback: (...args: Args) => unknown,
  delayMs?: number,
  ...args: Args
): number;
declare function clearInterval(timerId: number | undefined | null): void;
declare function setImmediate<Args extends unknown[]>(callback: (...args: Args) => unknown, ...args: Args): number;
declare function setImmediate(callback: (nothing: undefined) => unknown): number;
declare function clearImmediate(timerId: number | undefined | null): void;
declare function queueMicrotask(callback: () => void): void;

interface Performance {
  /** Virtual milliseconds since the start of the run. */
  now(): number;
  readonly timeOrigin: number;
}
declare var performance: Performance;

// ---- Console: shown by `labs test --verbose` ----

interface Console {
  log(...data: unknown[]): void;
  info(...data: unknown[]): void;
  debug(...data: unknown[]): void;
  warn(...data: unknown[]): void;
  error(...data: unknown[]): void;
  trace(...data: unknown[]): void;
  assert(condition?: unknown, ...data: unknown[]): void;
  clear(): void;
  count(label?: string): void;
  countReset(label?: string): void;
  dir(value: unknown, options?: { depth?: number | null; showHidden?: boolean }): void;
  dirxml(...data: unknown[]): void;
  group(...label: unknown[]): void;
  groupCollapsed(...label: unknown[]): void;
  groupEnd(): void;
  table(data?: unknown): void;
  time(label?: string): void;
  timeEnd(label?: string): void;
  timeLog(label?: string, ...data: unknown[]): void;
  /** Marks this moment: `labs explain` shows the label where it happened. */
  timeStamp(label: string): void;
}
declare var console: Console;

// ---- Data ----

/** A deep copy of data. An instance of a class becomes a plain object; functions, symbols and promises have no copy. */
declare function structuredClone<T>(value: T): T;
/** A string of bytes → Base64. */
declare function btoa(text: string): string;
/** Base64 → a string of bytes. */
declare function atob(text: string): string;

type BufferSource = ArrayBufferView | ArrayBuffer;

interface TextEncoder {
  readonly encoding: string;
  encode(input?: string): Uint8Array;
  encodeInto(source: string, destination: Uint8Array): { read: number; written: number };
}
declare var TextEncoder: { prototype: TextEncoder; new (): TextEncoder };

interface TextDecoder {
  readonly encoding: string;
  readonly fatal: boolean;
  readonly ignoreBOM: boolean;
  decode(input?: BufferSource): string;
}
/** UTF-8 only, and whole strings: a stream's pieces have to be joined first. */
declare var TextDecoder: {
  prototype: TextDecoder;
  new (label?: 'utf-8' | 'utf8', options?: { fatal?: boolean; ignoreBOM?: boolean }): TextDecoder;
};

/** Random values from the node's seed. Hashes are in `node:crypto`. */
interface Crypto {
  getRandomValues<T extends ArrayBufferView>(array: T): T;
  randomUUID(): `${string}-${string}-${string}-${string}-${string}`;
}
declare var crypto: Crypto;

// ---- Events and cancellation ----

interface DOMException extends Error {
  readonly name: string;
  readonly code: number;
}
declare var DOMException: {
  prototype: DOMException;
  new (message?: string, options?: string | { name?: string; cause?: unknown }): DOMException;
};

interface Event {
  readonly type: string;
  readonly target: EventTarget | null;
  readonly cancelable: boolean;
  readonly defaultPrevented: boolean;
  preventDefault(): void;
}
declare var Event: { prototype: Event; new (type: string, init?: { cancelable?: boolean }): Event };

interface CustomEvent<T = unknown> extends Event {
  readonly detail: T;
}
declare var CustomEvent: {
  prototype: CustomEvent;
  new <T>(type: string, init?: { detail?: T; cancelable?: boolean }): CustomEvent<T>;
};

type EventListenerOrObject = ((event: Event) => unknown) | { handleEvent(event: Event): unknown };

interface EventTarget {
  addEventListener(
    type: string,
    listener: EventListenerOrObject | null,
    options?: { once?: boolean; signal?: AbortSignal },
  ): void;
  removeEventListener(type: string, listener: EventListenerOrObject | null): void;
  dispatchEvent(event: Event): boolean;
}
declare var EventTarget: { prototype: EventTarget; new (): EventTarget };

interface AbortSignal extends EventTarget {
  readonly aborted: boolean;
  // biome-ignore lint/suspicious/noExplicitAny: as in the DOM's own types
  readonly reason: any;
  onabort: ((this: AbortSignal, event: Event) => unknown) | null;
  throwIfAborted(): void;
}
declare var AbortSignal: {
  prototype: AbortSignal;
  new (): never;
  abort(reason?: unknown): AbortSignal;
  any(signals: readonly AbortSignal[]): AbortSignal;
  /** Aborts after `delayMs` of virtual time. */
  timeout(delayMs: number): AbortSignal;
};

interface AbortController {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}
declare var AbortController: { prototype: AbortController; new (): AbortController };

// ---- URLs ----

interface URLSearchParams {
  readonly size: number;
  append(name: string, value: string): void;
  delete(name: string, value?: string): void;
  get(name: string): string | null;
  getAll(name: string): string[];
  has(name: string, value?: string): boolean;
  set(name: string, value: string): void;
  sort(): void;
  forEach(callback: (value: string, name: string, parent: URLSearchParams) => void, thisArg?: unknown): void;
  entries(): IterableIterator<[string, string]>;
  keys(): IterableIterator<string>;
  values(): IterableIterator<string>;
  toString(): string;
  [Symbol.iterator](): IterableIterator<[string, string]>;
}
declare var URLSearchParams: {
  prototype: URLSearchParams;
  new (init?: string | Record<string, string> | Iterable<readonly [string, string]> | URLSearchParams): URLSearchParams;
};

interface URL {
  href: string;
  readonly origin: string;
  protocol: string;
  username: string;
  password: string;
  host: string;
  hostname: string;
  port: string;
  pathname: string;
  search: string;
  readonly searchParams: URLSearchParams;
  hash: string;
  toString(): string;
  toJSON(): string;
}
declare var URL: {
  prototype: URL;
  new (url: string | URL, base?: string | URL): URL;
  canParse(url: string | URL, base?: string | URL): boolean;
  parse(url: string | URL, base?: string | URL): URL | null;
};
