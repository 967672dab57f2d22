import type { NodeRuntime } from '../../runtime.ts';
import { assert, isDeepStrictEqual } from './assert.ts';
import { bufferOf, NodeBuffer } from './buffer.ts';
import { Emitter, once } from './emitter.ts';
import { paths } from './paths.ts';
import { type Input, Output } from './streams.ts';

export interface ProcessParts {
  env: Record<string, string>;
  stdin: Input;
  stdout: Output;
  stderr: Output;
}

/** The modules of Node as far as standalone programs get them, by name. Files can be written, and stay empty. */
export function nodeModules(
  process: ProcessParts,
  inspector: Required<NodeRuntime>['inspector'],
): Record<string, unknown> {
  const readline = { createInterface: () => process.stdin.lines() };
  const write = (file: unknown, text: unknown) => void (file === 1 ? process.stdout : process.stderr).write(text);
  return {
    assert,
    'assert/strict': assert.strict,
    buffer: { Buffer: NodeBuffer },
    console,
    crypto: {
      webcrypto: crypto,
      randomUUID: () => crypto.randomUUID(),
      randomInt,
      randomBytes: (length: number) => bufferOf(crypto.getRandomValues(new Uint8Array(length))),
    },
    events: Object.assign(Emitter, { EventEmitter: Emitter, once }),
    fs: {
      writeSync: write,
      writeFileSync: write,
      appendFileSync: write,
      createWriteStream: () => new Output(3, console.error),
      openSync: () => 3,
      closeSync: () => {},
      existsSync: () => false,
      mkdirSync: () => {},
    },
    os: { EOL: '\n', hostname: () => 'localhost', homedir: () => process.env.HOME, tmpdir: () => '/tmp' },
    path: paths,
    perf_hooks: { performance },
    process,
    readline,
    'readline/promises': readline,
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

function randomInt(first: number, second?: number): number {
  const [least, bound] = second === undefined ? [0, first] : [first, second];
  if (!Number.isSafeInteger(least) || !Number.isSafeInteger(bound) || bound <= least || bound - least >= 2 ** 48) {
    throw new RangeError(`randomInt needs whole numbers with 0 < max - min < 2 ** 48, but got ${least} and ${bound}`);
  }
  return least + Math.floor(Math.random() * (bound - least));
}

export function sleep(ms: number, value?: unknown): Promise<unknown> {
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
