import type NodeAssert from 'node:assert';
import { defineLazily } from '../../harness/nodes/prelude/define.ts';

// biome-ignore format: a list of words
const MEMBERS = [
  'AssertionError', 'deepEqual', 'deepStrictEqual', 'doesNotMatch', 'doesNotReject', 'doesNotThrow', 'fail', 'ifError',
  'match', 'notDeepEqual', 'notDeepStrictEqual', 'notEqual', 'notStrictEqual', 'rejects', 'strict', 'strictEqual', 'throws',
] as const;

/** Loading the library into a realm takes a tenth of a short run, so the commonest assertions pass without it. */
export function lazyAssert(load: () => object): object {
  const library = load as () => typeof NodeAssert;
  const ok = (actual: unknown, message?: string | Error): void => {
    if (actual) return;
    if (message instanceof Error) throw message;
    throw new (library().AssertionError)({ actual, expected: true, operator: '==', message, stackStartFn: ok });
  };
  const equal: typeof NodeAssert.equal = (...args) =>
    Object.is(args[0], args[1]) ? undefined : library().equal(...args);
  for (const name of MEMBERS) defineLazily(ok, name, () => library()[name]);
  return Object.assign(ok, { ok, equal });
}
