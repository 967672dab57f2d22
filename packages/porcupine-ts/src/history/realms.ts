interface BuiltIns {
  ArrayBuffer: ArrayBuffer;
  DataView: DataView;
  Date: Date;
  Map: Map<unknown, unknown>;
  Promise: Promise<unknown>;
  Set: Set<unknown>;
}

/**
 * `instanceof` without the globals. Jest runs each test file in a realm of its own, while `structuredClone` and
 * `response.json()` return objects of Node's. And fake timers replace `Date` with a class of another name.
 */
export function isA<Name extends keyof BuiltIns>(value: object, name: Name): value is BuiltIns[Name] {
  if (Object.prototype.toString.call(value) === `[object ${name}]`) return true;
  // A subclass may have a tag of its own.
  for (let link = Object.getPrototypeOf(value); link !== null; link = Object.getPrototypeOf(link))
    if (link.constructor?.name === name && String(link.constructor).includes('[native code]')) return true;
  return false;
}

/** True for an object literal of any realm, and for an object without a prototype. */
export function isPlain(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null && prototype.constructor?.name === 'Object';
}
