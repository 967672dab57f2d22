import { inspect } from 'node:util';
import { suggest } from '../base/suggest.ts';
import { writable } from './exact-json.ts';
import { Mistake, ONE_LINE, under } from './mistake.ts';
import { ScenarioPromise } from './realms/bridge.ts';

/** Nothing checks the types of a scenario before it runs, so each verb checks its arguments. */
export function expectValue(isRight: boolean, expected: string, value: unknown): asserts isRight {
  if (isRight) return;
  throw new Mistake(
    `expected ${expected}, but got ${inspect(value, ONE_LINE)}`,
    value instanceof ScenarioPromise ? 'add `await` before the call that returned it' : '',
  );
}

/** For each key of an object: what its value has to be, and the check. */
export type Fields<Options> = Record<keyof Options, Field>;
export type Field = readonly [expected: string, isRight: (value: unknown) => boolean];

export const FLAG: Field = ['true or false', (value) => typeof value === 'boolean'];
export const FROM_ZERO: Field = ['a whole number from 0 on', (value) => Number.isInteger(value) && Number(value) >= 0];

export function expectFields<Options>(given: Options, fields: Fields<Options>): void {
  const keys = Object.keys(fields);
  const isPlain = typeof given === 'object' && given?.constructor === Object;
  expectValue(isPlain, `an object with some of the keys ${keys.join(', ')}`, given);
  for (const [key, value] of Object.entries(given as object)) {
    if (!keys.includes(key)) throw new Mistake(`there is no option '${key}'`, suggest(key, keys), [key]);
    const [expected, isRight] = fields[key as keyof Options];
    under([key], () => expectValue(isRight(value), `${expected} for '${key}'`, value));
  }
}

/** A value from a lab's realm as JSON. `JSON.stringify` would lose a Map without a word. @throws Mistake */
export function jsonOf(value: unknown, what: string): string {
  const plain = (_: string, each: unknown): unknown => {
    if (typeof each === 'bigint') return writable(each);
    const isNode = Object.getOwnPropertyDescriptor(each ?? {}, 'isRunning')?.get !== undefined;
    const isPlain = Array.isArray(each) || (each?.constructor === Object && !isNode);
    expectValue(isPlain || !(each instanceof Object), `only JSON in ${what}`, each);
    return each;
  };
  return JSON.stringify(value, plain) ?? 'null';
}
