import { inspect } from 'node:util';
import { suggest } from '../base/suggest.ts';

/** A wrong use of `labs/scenario`. It says nothing about the solution. */
export class Mistake extends Error {
  override name = 'Mistake';
  readonly hint: string;

  constructor(message: string, hint: string = '') {
    super(message);
    this.hint = hint;
  }
}

/** Whatever a scenario has thrown, as a mistake. */
export function asMistake(thrown: unknown): Mistake {
  if (thrown instanceof Mistake) return thrown;
  return new Mistake(thrown instanceof Error ? `${thrown.name}: ${thrown.message}` : `it threw ${showValue(thrown)}`);
}

export function showValue(value: unknown): string {
  if (value instanceof Promise) return 'a promise';
  return inspect(value, { breakLength: Number.POSITIVE_INFINITY, compact: true, maxStringLength: 200 });
}

/** Nothing checks the types of a scenario before it runs, so each verb checks its arguments. */
export function expectValue(isRight: boolean, expected: string, value: unknown): asserts isRight {
  if (isRight) return;
  throw new Mistake(
    `expected ${expected}, but got ${showValue(value)}`,
    value instanceof Promise ? 'add `await` before the call that returned it' : '',
  );
}

export function expectTexts(texts: Readonly<Record<string, unknown>>): void {
  for (const [name, text] of Object.entries(texts))
    expectValue(typeof text === 'string', `a string as the ${name}`, text);
}

/** For each key of an object: what its value has to be, and the check. */
export type Fields<Options> = Record<keyof Options, readonly [expected: string, isRight: (value: unknown) => boolean]>;

export function expectFields<Options>(given: Options, fields: Fields<Options>): void {
  const keys = Object.keys(fields);
  const isPlain = typeof given === 'object' && given?.constructor === Object;
  expectValue(isPlain, `an object with some of the keys ${keys.join(', ')}`, given);
  for (const [key, value] of Object.entries(given as object)) {
    if (!keys.includes(key)) throw new Mistake(`there is no option '${key}'`, suggest(key, keys));
    const [expected, isRight] = fields[key as keyof Options];
    expectValue(isRight(value), `${expected} for '${key}'`, value);
  }
}
