/**
 * `instanceof` that also knows the objects of other realms. Jest runs each test file in a realm of its own, while
 * `structuredClone` and `response.json()` return objects of Node's.
 */
export function isA<Instance extends object>(
  value: object,
  type: abstract new (...args: never[]) => Instance,
): value is Instance {
  return value instanceof type || Object.prototype.toString.call(value) === `[object ${type.name}]`;
}

/** True for an object literal of any realm, and for an object without a prototype. */
export function isPlain(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null && prototype.constructor?.name === 'Object';
}
