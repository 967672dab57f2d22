import { AbortError, type AbortOptions, abortable } from './abortable.ts';

declare const require: (path: string) => new () => NodeJS.EventEmitter;

type Source = NodeJS.EventEmitter | EventTarget;
type Listener = (...args: unknown[]) => void;

/** Listens for an event, and for the errors of an emitter. Returns the function that stops listening. */
function listen(source: Source, name: string, listener: Listener, onError?: Listener): () => void {
  if (!('on' in source)) {
    source.addEventListener(name, listener);
    return () => source.removeEventListener(name, listener);
  }
  source.on(name, listener);
  const stopErrors = onError && name !== 'error' ? listen(source, 'error', onError) : undefined;
  return () => {
    source.removeListener(name, listener);
    stopErrors?.();
  };
}

async function once(source: Source, name: string, options?: AbortOptions): Promise<unknown[]> {
  return abortable(options?.signal, (resolve, reject) => listen(source, name, (...args) => resolve(args), reject));
}

/** Listens from the call on, so that no event is lost before the loop begins, or while its body runs. */
function on(
  source: Source,
  name: string,
  { signal, close = [] }: AbortOptions & { close?: string[] } = {},
): AsyncIterableIterator<unknown[]> {
  if (signal?.aborted) throw new AbortError(signal);
  const events: unknown[][] = [];
  const errors: unknown[] = [];
  const readers: (() => void)[] = [];
  const push: Listener = (...args) => {
    events.push(args);
    readers.shift()?.();
  };
  const end = () => {
    for (const each of [...stops.splice(0), ...readers.splice(0)]) each();
  };
  const fail: Listener = (error) => {
    errors.push(error);
    end();
  };
  const stops = [listen(source, name, push, fail), ...close.map((each) => listen(source, each, end))];
  if (signal) stops.push(listen(signal, 'abort', () => fail(new AbortError(signal))));
  return {
    next: () =>
      new Promise((resolve, reject) => {
        const read = () => {
          const value = events.shift();
          if (value !== undefined) resolve({ value, done: false });
          else if (errors.length > 0) reject(errors.pop());
          else resolve({ value, done: true });
        };
        if (events.length > 0 || stops.length === 0) read();
        else readers.push(read);
      }),
    async return() {
      end();
      return { value: undefined, done: true };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}

function setMaxListeners(count = 10, ...sources: Source[]): void {
  if (sources.length === 0) Object.assign(EventEmitter, { defaultMaxListeners: count });
  for (const source of sources) if ('setMaxListeners' in source) source.setMaxListeners(count);
}

/** The library's class, with what Node has added since the library was taken from it. */
export const EventEmitter = Object.assign(require('events/'), { on, once, setMaxListeners });

// esbuild has renamed the class.
Object.defineProperty(EventEmitter, 'name', { value: 'EventEmitter' });

const { listenerCount } = EventEmitter.prototype;
EventEmitter.prototype.listenerCount = function (this: NodeJS.EventEmitter, name: string, listener?: Listener): number {
  return listener ? this.listeners(name).filter((each) => each === listener).length : listenerCount.call(this, name);
};
