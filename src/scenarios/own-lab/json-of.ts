import { expectValue } from '../expect-value.ts';

/** A value from a lab's realm as JSON. `JSON.stringify` would lose a Map without a word. @throws Mistake */
export function jsonOf(value: unknown, what: string): string {
  const plain = (_: string, each: unknown): unknown => {
    const isNode = Object.getOwnPropertyDescriptor(each ?? {}, 'isRunning')?.get !== undefined;
    const isPlain = Array.isArray(each) || (each?.constructor === Object && !isNode);
    expectValue(isPlain || !(each instanceof Object), `only JSON in ${what}`, each);
    return each;
  };
  return JSON.stringify(value, plain) ?? 'null';
}
