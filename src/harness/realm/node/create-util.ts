import type { Surroundings } from './surroundings.ts';
import { timersPromises } from './timers-promises.ts';

type Action = (this: unknown, ...args: unknown[]) => unknown;

declare const require: (path: string) => Record<
  'callbackify' | 'deprecate' | 'inherits' | 'isDeepStrictEqual',
  Action
> & {
  types: object;
};

const CUSTOM = Symbol.for('nodejs.util.promisify.custom');

/** The library's version knows neither the timers nor Node's symbol. */
function promisify(action: Action & { [CUSTOM]?: Action }): unknown {
  if (typeof action !== 'function') throw new TypeError(`promisify needs a function, not ${typeof action}`);
  if (Object.is(action, setTimeout)) return timersPromises.setTimeout;
  if (Object.is(action, setImmediate)) return timersPromises.setImmediate;
  const promised: Action = function (...args) {
    return new Promise((resolve, reject) => {
      action.call(this, ...args, (error: unknown, value: unknown) => (error ? reject(error) : resolve(value)));
    });
  };
  return action[CUSTOM] ?? promised;
}

export function createUtil({ inspector, env, log }: Surroundings): object {
  const { callbackify, deprecate, inherits, types } = require('util/');
  // The library's own formatting shows a Map as `{}`.
  const fromInspector =
    (name: string): Action =>
    (...args) =>
      Reflect.get(inspector(), name)(...args);

  function debuglog(section: string): Action {
    const name = section.toUpperCase();
    const wanted = env.NODE_DEBUG?.toUpperCase().split(',') ?? [];
    const enabled = wanted.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
    const print: Action = (...args) => void (enabled && log('error', `${name}: ${inspector().format(...args)}`));
    return Object.assign(print, { enabled });
  }

  return {
    TextDecoder,
    TextEncoder,
    callbackify,
    debuglog,
    deprecate,
    format: fromInspector('format'),
    formatWithOptions: fromInspector('formatWithOptions'),
    inherits,
    inspect: Object.defineProperties(fromInspector('inspect'), {
      custom: { value: Symbol.for('nodejs.util.inspect.custom') },
      defaultOptions: {
        get: () => Reflect.get(inspector().inspect, 'defaultOptions'),
        set: (options) => Reflect.set(inspector().inspect, 'defaultOptions', options),
      },
    }),
    isDeepStrictEqual: require('assert/build/internal/util/comparisons.js').isDeepStrictEqual,
    promisify: Object.assign(promisify, { custom: CUSTOM }),
    stripVTControlCharacters: fromInspector('stripVTControlCharacters'),
    types,
  };
}
