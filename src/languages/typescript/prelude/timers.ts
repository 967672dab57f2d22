import { NAN_DELAY, NOTICE_LEVEL } from '../../../harness/nodes/diagnostic.ts';
import { define } from '../../../harness/realm/define.ts';
import { withoutHostFrames } from '../../../harness/realm/stack.ts';
import type { Outbox } from './outbox.ts';

type Callback = (...args: unknown[]) => unknown;

const MAX_DELAY_MS = 2 ** 31 - 1;

/**
 * `setTimeout`, `setInterval`, `setImmediate` and `queueMicrotask` on virtual time. A timer's id is a number, as in
 * browsers.
 */
export class Timers {
  readonly #callbacks = new Map<number, () => unknown>();
  readonly #outbox: Outbox;
  readonly #fail: (error: unknown) => void;
  #nextId = 1;
  #hasSeenNan = false;
  /** The timers that `refresh` can start again, also after they have fired. Absent: the program never refreshes one. */
  #refreshable: Map<number, { run: () => unknown; delayMs: number }> | undefined;

  constructor(outbox: Outbox, fail: (error: unknown) => void) {
    this.#outbox = outbox;
    this.#fail = fail;
  }

  install(global: typeof globalThis): void {
    const clear = (timer: unknown) =>
      this.#clear(typeof timer === 'string' || timer instanceof Number ? Number(timer) : timer);
    Object.assign(global, {
      setTimeout: (callback: Callback, delayMs?: number, ...args: unknown[]) =>
        this.#once('setTimeout', callback, this.#delay(delayMs), args),
      setImmediate: (callback: Callback, ...args: unknown[]) => this.#once('setImmediate', callback, 0, args),
      setInterval: (callback: Callback, delayMs?: number, ...args: unknown[]) =>
        this.#repeat(callback, this.#delay(delayMs), args),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
      queueMicrotask: (callback: Callback) => {
        mustBeFunction('queueMicrotask', callback);
        Promise.resolve()
          .then(() => {
            callback();
          })
          .catch(this.#fail);
      },
    });
  }

  /**
   * Gives timers the methods that they have in Node. The SDK's types say that a timer is a number, so these are methods of
   * all numbers. Nothing tells when a program has dropped a number, so the callbacks are kept only if it may refresh a timer.
   */
  addNodeMethods(mayRefresh: boolean): void {
    if (mayRefresh) this.#refreshable = new Map();
    const unreferenced = new Set<number>();
    const actions: Record<string, (timerId: number) => unknown> = {
      ref: (timerId) => unreferenced.delete(timerId),
      unref: (timerId) => unreferenced.add(timerId),
      refresh: (timerId) => this.#refresh(timerId),
      close: (timerId) => this.#clear(timerId),
    };
    for (const [name, act] of Object.entries(actions)) {
      define(Number.prototype, name, function (this: number) {
        act(Number(this));
        return this;
      });
    }
    define(Number.prototype, 'hasRef', function (this: number) {
      return !unreferenced.has(Number(this));
    });
    define(Number.prototype, Symbol.dispose, Reflect.get(Number.prototype, 'close'));
    for (const { prototype } of [DisposableStack, AsyncDisposableStack]) {
      const use = prototype.use as (value: unknown) => unknown;
      define(prototype, 'use', function (this: unknown, value: unknown) {
        use.call(this, typeof value === 'number' ? Object(value) : value);
        return value;
      });
    }
  }

  fire(timerId: number): void {
    const callback = this.#callbacks.get(timerId);
    if (callback === undefined) return;
    this.#callbacks.delete(timerId);
    callback();
  }

  /** The delay that Node would take: whole milliseconds, and 1 for any value out of range. */
  #delay(delayMs: unknown): number {
    if (Number.isNaN(delayMs) && !this.#hasSeenNan) {
      this.#hasSeenNan = true;
      this.#outbox.log(NOTICE_LEVEL, NAN_DELAY + withoutHostFrames(String(new Error().stack)));
    }
    const delay = Math.trunc(Number(delayMs));
    return delay >= 1 && delay <= MAX_DELAY_MS ? delay : 1;
  }

  #once(name: string, callback: Callback, delayMs: number, args: unknown[]): number {
    mustBeFunction(name, callback);
    const timerId = this.#nextId++;
    this.#set(timerId, args.length === 0 ? callback : () => callback(...args), delayMs);
    return timerId;
  }

  #repeat(callback: Callback, delayMs: number, args: unknown[]): number {
    mustBeFunction('setInterval', callback);
    const timerId = this.#nextId++;
    const tick = () => {
      this.#set(timerId, tick, delayMs);
      return callback(...args);
    };
    this.#set(timerId, tick, delayMs);
    return timerId;
  }

  #set(timerId: number, run: () => unknown, delayMs: number): void {
    this.#callbacks.set(timerId, run);
    this.#refreshable?.set(timerId, { run, delayMs });
    this.#outbox.setTimer(timerId, delayMs);
  }

  /** As in Node, this revives a timer that has fired, but not one that was cleared. */
  #refresh(timerId: number): void {
    if (this.#refreshable === undefined) throw new TypeError('call this method by its name: timer.refresh()');
    const timer = this.#refreshable.get(timerId);
    if (timer === undefined) return;
    this.#clear(timerId);
    this.#set(timerId, timer.run, timer.delayMs);
  }

  #clear(timerId: unknown): void {
    this.#refreshable?.delete(timerId as number);
    if (this.#callbacks.delete(timerId as number)) this.#outbox.clearTimer(timerId as number);
  }
}

function mustBeFunction(name: string, callback: unknown): void {
  if (typeof callback !== 'function') throw new TypeError(`${name} needs a function, not ${typeof callback}`);
}
