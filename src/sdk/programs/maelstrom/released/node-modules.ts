import type { NodeRuntime } from '../../../runtime.ts';
import { assert, isDeepStrictEqual } from './assert.ts';
import { bufferOf, NodeBuffer } from './buffer.ts';
import { Emitter, once } from './emitter.ts';
import { paths } from './paths.ts';

/** Installs the globals that a standalone program had up to the seventh edition, and returns its modules of Node, by name. */
export function installReleasedNode(runtime: Required<NodeRuntime>): Record<string, object> {
  const { inspector } = runtime;
  const process = Object.assign(new Emitter(), {
    cwd: () => '/',
    exit: (code = 0) => runtime.exit(code),
    nextTick: (task: (...args: unknown[]) => void, ...args: unknown[]) => queueMicrotask(() => task(...args)),
    hrtime: Object.assign(hrtime, { bigint: () => BigInt(nowNs()) }),
  });
  Object.assign(globalThis, {
    process,
    Buffer: NodeBuffer,
    setTimeout: withHandle(setTimeout),
    setInterval: withHandle(setInterval),
    clearTimeout: clear,
    clearInterval: clear,
  });
  return {
    assert,
    'assert/strict': assert.strict,
    buffer: { Buffer: NodeBuffer },
    crypto: {
      webcrypto: crypto,
      randomUUID: () => crypto.randomUUID(),
      randomInt,
      randomBytes: (length: number) => bufferOf(crypto.getRandomValues(new Uint8Array(length))),
    },
    events: Object.assign(Emitter, { EventEmitter: Emitter, once }),
    path: paths,
    perf_hooks: { performance },
    process,
    timers: { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval },
    'timers/promises': {
      setTimeout: sleep,
      setImmediate: (value: unknown) => new Promise((resolve) => setImmediate(resolve, value)),
    },
    util: {
      format: (...args: unknown[]) => inspector().format(...args),
      inspect: (value: unknown, options?: object) => inspector().inspect(value, options),
      isDeepStrictEqual,
      promisify,
      TextDecoder,
      TextEncoder,
    },
  };
}

const nowNs = (): number => Math.round(performance.now() * 1e6);

function hrtime([seconds, ns] = [0, 0]): [number, number] {
  const sinceNs = nowNs() - seconds * 1e9 - ns;
  return [Math.floor(sinceNs / 1e9), sinceNs % 1e9];
}

/** Node's timers are objects. */
function withHandle(set: (...args: never[]) => unknown): (...args: never[]) => object {
  return (...args) => {
    let id = set(...args);
    const handle = {
      ref: (): object => handle,
      unref: (): object => handle,
      close(): object {
        clear(id);
        return handle;
      },
      refresh(): object {
        clear(id);
        id = set(...args);
        return handle;
      },
      [Symbol.toPrimitive]: () => id,
    };
    return handle;
  };
}

const clearById = clearTimeout;
const clear = (timer: unknown): void => clearById(Number(timer));

function randomInt(first: number, second?: number): number {
  const [least, bound] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(least) || !Number.isSafeInteger(bound) || bound <= least || bound - least >= 2 ** 48) {
    throw new RangeError(`randomInt needs whole numbers with 0 < max - min < 2 ** 48, but got ${least} and ${bound}`);
  }
  return least + Math.floor(Math.random() * (bound - least));
}

function sleep(ms: number, value?: unknown): Promise<unknown> {
  return new Promise((resolve) => setTimeout(resolve, ms, value));
}

function promisify(action: (...args: unknown[]) => void): unknown {
  if (Object.is(action, setTimeout)) return sleep;
  return function (this: unknown, ...args: unknown[]) {
    return new Promise((resolve, reject) => {
      action.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  };
}
