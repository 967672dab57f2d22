import type { Surroundings } from './surroundings.ts';

declare const require: (path: string) => Record<Comparison, (...args: unknown[]) => unknown>;

type Comparison = 'equal' | 'deepEqual' | `not${'' | 'Deep'}${'' | 'Strict'}Equal` | 'isDeepStrictEqual';

export function createAssert({ inspector }: Surroundings): object {
  // The library takes `inspect` from this package, whose version would show two different Maps as `{}` and `{}`.
  const inspect = (value: unknown, options?: object) => inspector().inspect(value, options);
  Object.assign(require('util/'), {
    inspect: Object.assign(inspect, { custom: Symbol.for('nodejs.util.inspect.custom') }),
  });
  const assert = require('assert/');
  const { equal, deepEqual, notEqual, notDeepEqual, notStrictEqual, notDeepStrictEqual } = assert;
  const { isDeepStrictEqual } = require('assert/build/internal/util/comparisons.js');
  // The library is from before Node 14, since which NaN loosely equals itself.
  return Object.assign(assert, {
    equal: (...args: unknown[]) => void (Object.is(args[0], args[1]) || equal(...args)),
    deepEqual: (...args: unknown[]) => void (isDeepStrictEqual(args[0], args[1]) || deepEqual(...args)),
    notEqual: (...args: unknown[]) => notEqual(...args) ?? notStrictEqual(...args),
    notDeepEqual: (...args: unknown[]) => notDeepEqual(...args) ?? notDeepStrictEqual(...args),
  });
}
