import type { NodeModuleName } from '../node-modules.ts';
import type { Surroundings } from './surroundings.ts';

// `require` here is esbuild's: each module is evaluated when a node first uses it.
declare const require: <Exports = object>(path: string) => Exports;

const MAKERS: Record<NodeModuleName, (around: Surroundings) => object> = {
  assert: (around) => require<typeof import('./create-assert.ts')>('./create-assert.ts').createAssert(around),
  'assert/strict': (around) => Reflect.get(loadModule('assert', around), 'strict'),
  buffer: () => ({ ...require('./buffer.ts'), atob, btoa }),
  crypto: () => ({ ...require('./crypto.ts') }),
  events: () => require<typeof import('./events.ts')>('./events.ts').EventEmitter,
  path: () => require('path-browserify'),
  perf_hooks: () => ({ performance }),
  process: (around) => require<typeof import('./create-process.ts')>('./create-process.ts').createProcess(around),
  timers: () => ({ setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate }),
  'timers/promises': () => require<typeof import('./timers-promises.ts')>('./timers-promises.ts').timersPromises,
  util: (around) => require<typeof import('./create-util.ts')>('./create-util.ts').createUtil(around),
};

const loaded: Partial<Record<NodeModuleName, object>> = Object.create(null);

/** Returns what `require(name)` returns in Node. */
export function loadModule(name: NodeModuleName, around: Surroundings): object {
  return (loaded[name] ??= MAKERS[name](around));
}
