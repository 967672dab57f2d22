import { AbortError, type AbortOptions, abortable } from './abortable.ts';

function sleep(delayMs?: number, value?: unknown, options?: AbortOptions): Promise<unknown> {
  return abortable(options?.signal, (resolve) => {
    const timer = setTimeout(resolve, delayMs, value);
    return () => clearTimeout(timer);
  });
}

function immediate(value?: unknown, options?: AbortOptions): Promise<unknown> {
  return abortable(options?.signal, (resolve) => {
    const timer = setImmediate(resolve, value);
    return () => clearImmediate(timer);
  });
}

/** As in Node, a slow loop gets the ticks that it has missed. */
async function* ticks(delayMs?: number, value?: unknown, { signal }: AbortOptions = {}): AsyncGenerator<unknown> {
  let due = 0;
  let wake: (() => void) | undefined;
  const timer = setInterval(() => {
    due++;
    wake?.();
  }, delayMs);
  const stop = () => {
    clearInterval(timer);
    signal?.removeEventListener('abort', stop);
    wake?.();
  };
  signal?.addEventListener('abort', stop);
  try {
    while (!signal?.aborted) {
      await new Promise<void>((resolve) => {
        wake = resolve;
      });
      for (; due > 0; due--) yield value;
    }
    throw new AbortError(signal);
  } finally {
    stop();
  }
}

export const timersPromises = {
  setTimeout: sleep,
  setImmediate: immediate,
  setInterval: ticks,
  scheduler: {
    wait: (delayMs: number, options?: AbortOptions) => sleep(delayMs, undefined, options),
    yield: () => immediate(),
  },
};
