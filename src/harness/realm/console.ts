import { define } from './define.ts';
import { withoutHostFrames } from './stack.ts';

type Log = (...args: unknown[]) => void;

interface Output {
  log(level: string, text: string): void;
}

const LEVELS = ['log', 'info', 'debug', 'warn', 'error', 'trace'] as const;

/**
 * Replaces the inspector's console. With an `output` (`labs test --verbose`), the lines go there. Without one,
 * nobody reads them, and nothing is formatted.
 */
export function installConsole(global: typeof globalThis, output: Output | undefined): void {
  const nothing = () => {};
  const console = loggingMethods(global, output ?? { log: nothing });
  if (output === undefined) for (const name of Object.keys(console)) console[name] = nothing;
  define(global, 'console', console);
}

function loggingMethods(global: typeof globalThis, output: Output): Record<string, Log> {
  const counts = new Map<string, number>();
  const starts = new Map<string, number>();
  const { performance } = global;
  let indent = '';

  const write = (level: string, args: readonly unknown[]) => {
    const text = format(args);
    output.log(level, indent === '' ? text : `${indent}${text.replaceAll('\n', `\n${indent}`)}`);
  };
  const group: Log = (...labels) => {
    if (labels.length > 0) write('log', labels);
    indent += '  ';
  };
  const elapsed = (label: string, rest: readonly unknown[]) => {
    const start = starts.get(label);
    if (start === undefined) write('warn', [`Warning: No such label '${label}' for console.time()`]);
    else write('log', [`${label}: ${performance.now() - start}ms`, ...rest]);
  };

  const methods: Record<string, Log> = {
    assert(condition, ...args) {
      if (condition) return;
      const [first, ...rest] = args;
      if (args.length === 0) write('warn', ['Assertion failed']);
      else if (typeof first === 'string') write('warn', [`Assertion failed: ${first}`, ...rest]);
      else write('warn', ['Assertion failed:', ...args]);
    },
    clear() {},
    count(label = 'default') {
      const count = (counts.get(`${label}`) ?? 0) + 1;
      counts.set(`${label}`, count);
      write('log', [`${label}: ${count}`]);
    },
    countReset(label = 'default') {
      counts.delete(`${label}`);
    },
    dir(value, options) {
      write('log', [library().inspect(value, { customInspect: false, ...(options as object | undefined) })]);
    },
    dirxml: (...args) => write('log', args),
    group,
    groupCollapsed: group,
    groupEnd() {
      indent = indent.slice(2);
    },
    table: (...args) => write('log', args),
    timeStamp: (label) => write('note', [label]),
    time(label = 'default') {
      starts.set(`${label}`, performance.now());
    },
    timeEnd(label = 'default') {
      elapsed(`${label}`, []);
      starts.delete(`${label}`);
    },
    timeLog: (label = 'default', ...rest) => elapsed(`${label}`, rest),
  };
  for (const level of LEVELS) methods[level] = (...args) => write(level, args);
  return methods;
}

export interface Inspector {
  format(...args: unknown[]): string;
  inspect(value: unknown, options?: object): string;
}

// `require` here is esbuild's: the library is part of the prelude, and is evaluated on first use.
declare const require: (path: string) => unknown;

/** Globals that no node has. The library looks for them while it is evaluated, and never uses them. */
const ABSENT = { Atomics: {}, FinalizationRegistry: class {}, SharedArrayBuffer: class {}, WeakRef: class {} };

let inspector: Inspector | undefined;

/** Node's own formatting, extracted from Node. */
export function library(): Inspector {
  if (inspector !== undefined) return inspector;
  // A program may have defined some of the absent globals itself. It gets them back.
  const before = Object.getOwnPropertyDescriptors(globalThis) as PropertyDescriptorMap;
  for (const [name, value] of Object.entries(ABSENT)) {
    Object.defineProperty(globalThis, name, { value, configurable: true });
  }
  try {
    inspector = require('node-inspect-extracted') as Inspector;
    // Its first use evaluates the rest of it.
    inspector.inspect(new Error());
    return inspector;
  } finally {
    for (const name of Object.keys(ABSENT)) {
      Reflect.deleteProperty(globalThis, name);
      if (before[name] !== undefined) Object.defineProperty(globalThis, name, before[name]);
    }
  }
}

/** The text of a log. This function never throws, because a log must not change what a program does. */
function format(args: readonly unknown[]): string {
  try {
    return withoutHostFrames(library().format(...args));
  } catch {
    return 'a value that cannot be shown';
  }
}
