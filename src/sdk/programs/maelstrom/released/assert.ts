type Comparison = (a: unknown, b: unknown) => boolean;
type Message = string | Error | undefined;

class AssertionError extends Error {
  override name = 'AssertionError';
  readonly code = 'ERR_ASSERTION';
}

function fail(message: Message = 'assertion failed'): never {
  throw message instanceof Error ? message : new AssertionError(message);
}

// biome-ignore lint/suspicious/noDoubleEquals: this is what `assert.equal` means
const isLooselyEqual: Comparison = (a, b) => a == b || Object.is(a, b);

/** Compares data without cycles: plain values, arrays, objects, maps, sets, dates. */
function isDeepEqual(a: unknown, b: unknown, isStrict: boolean): boolean {
  const [isObject, isOtherObject] = [a, b].map((value) => typeof value === 'object' && value !== null);
  if (!isObject || !isOtherObject)
    return isStrict ? Object.is(a, b) : isObject === isOtherObject && isLooselyEqual(a, b);
  const kindOf = (value: unknown) => (isStrict ? Object.getPrototypeOf(value) : Object.prototype.toString.call(value));
  if (kindOf(a) !== kindOf(b) || (a instanceof Date && Number(a) !== Number(b))) return false;
  if (a instanceof Map || a instanceof Set) {
    const others = [...(b as Iterable<unknown>)];
    const takes = (item: unknown): boolean => {
      const at = others.findIndex((other) => isDeepEqual(item, other, isStrict));
      return at >= 0 && others.splice(at, 1).length > 0;
    };
    return [...a].every(takes) && others.length === 0;
  }
  const [fields, others] = [Object.entries(a as object), new Map(Object.entries(b as object))];
  return (
    fields.length === others.size &&
    fields.every(([name, value]) => others.has(name) && isDeepEqual(value, others.get(name), isStrict))
  );
}

export const isDeepStrictEqual: Comparison = (a, b) => isDeepEqual(a, b, true);

function assertions(isEqual: Comparison, isDeep: Comparison) {
  const ok = (condition: unknown, message?: Message): void => void (condition || fail(message));
  const expecting = (holds: Comparison, wanted: boolean) => (a: unknown, b: unknown, message?: Message) =>
    ok(holds(a, b) === wanted, message);
  return Object.assign(ok, {
    AssertionError,
    ok,
    fail,
    equal: expecting(isEqual, true),
    notEqual: expecting(isEqual, false),
    strictEqual: expecting(Object.is, true),
    notStrictEqual: expecting(Object.is, false),
    deepEqual: expecting(isDeep, true),
    notDeepEqual: expecting(isDeep, false),
    deepStrictEqual: expecting(isDeepStrictEqual, true),
    notDeepStrictEqual: expecting(isDeepStrictEqual, false),
  });
}

const strict = assertions(Object.is, isDeepStrictEqual);

/** Node's module `assert`, as far as it compares values. */
export const assert = Object.assign(
  assertions(isLooselyEqual, (a, b) => isDeepEqual(a, b, false)),
  { strict: Object.assign(strict, { strict }) },
);
