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
export function nodeModules(process: ProcessParts): Record<string, unknown> {
  const readline = { createInterface: () => process.stdin.lines() };
  const write = (file: unknown, text: unknown) => void (file === 1 ? process.stdout : process.stderr).write(text);
  return {
    assert,
    'assert/strict': assert,
    buffer: { Buffer: NodeBuffer },
    console,
    crypto: {
      webcrypto: crypto,
      randomUUID: () => crypto.randomUUID(),
      randomInt: (a: number, b = 0) => Math.min(a, b) + Math.floor(Math.random() * Math.abs(b - a)),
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
    'timers/promises': { setTimeout: sleep },
    util: { format, inspect: format, promisify, TextDecoder, TextEncoder },
  };
}

/** The arguments of `console.log` as one text. Objects are JSON. */
export function format(...args: unknown[]): string {
  const show = (value: unknown) => (typeof value === 'object' ? JSON.stringify(value) : String(value));
  const [first = '', ...rest] = args;
  const head = show(first).replace(/%[sdij]/g, (mark) => (rest.length > 0 ? show(rest.shift()) : mark));
  return [head, ...rest.map(show)].join(' ');
}

function ok(condition: unknown, message = 'assertion failed'): void {
  if (!condition) throw new Error(message);
}

const equal = (a: unknown, b: unknown, message?: string) => ok(a === b, message);
const notEqual = (a: unknown, b: unknown, message?: string) => ok(a !== b, message);
const assert = Object.assign(ok, { ok, strict: ok, equal, strictEqual: equal, notEqual, notStrictEqual: notEqual });

export function sleep(ms: number, value?: unknown): Promise<unknown> {
  return new Promise((resolve) => setTimeout(resolve, ms, value));
}

function promisify(action: (...args: unknown[]) => void): unknown {
  if (Object.is(action, setTimeout)) return sleep;
  return (...args: unknown[]) =>
    new Promise((resolve, reject) => {
      action(...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
}
