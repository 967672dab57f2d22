import { isDeepStrictEqual } from 'node:util';
import type { Access } from '../../../checker/history.ts';
import { isValue } from '../../../checker/history.ts';
import { expectValue } from '../../expect-value.ts';
import { Mistake } from '../../mistake.ts';

/** What a lab's `accesses` say of a call. The values of its reads come from the student, and may be anything. */
export interface MappedCall {
  accesses: Access[];
  begins: boolean;
  ends: 'commit' | 'abort' | undefined;
}

const FORMS = "{ op: 'read', 'write' or 'append', key, value } or { op: 'begin', 'commit' or 'abort' }";

/** The checkers only compare values, and know no BigInt. */
const exact = <Value>(value: Value): Value | string => (typeof value === 'bigint' ? String(value) : value);

/** @param where the function that has returned the list. @throws Mistake */
export function mappedCall(list: unknown, where: string): MappedCall {
  expectValue(Array.isArray(list), `an array from ${where}`, list);
  const mapped: MappedCall = { accesses: [], begins: false, ends: undefined };
  for (const item of list) {
    const { op, key, value: given } = Object(item);
    const value = Array.isArray(given) ? given.map(exact) : exact(given);
    if (op === 'begin') mapped.begins = true;
    else if (op === 'commit' || op === 'abort') mapped.ends = op;
    else {
      expectValue(['read', 'write', 'append'].includes(op), `${FORMS} from ${where}`, item);
      expectValue(typeof key === 'string', `a string as a key from ${where}`, key);
      expectValue(
        op === 'read' || isValue(value),
        `a string, number or boolean as a written value from ${where}`,
        value,
      );
      mapped.accesses.push({ op, key, value });
    }
  }
  return mapped;
}

/**
 * Another clerk may read a write before its own call has returned. If only the result told that write, correct code would seem
 * to have made the value up.
 *
 * @throws Mistake unless what a call may change follows from its arguments.
 */
export function expectForeseen(returned: MappedCall, pending: MappedCall, where: string): void {
  const [made, foreseen] = [returned, pending].map(({ accesses }) => accesses.filter(({ op }) => op !== 'read'));
  const hint = 'the result is undefined while a call is pending: list all that the call may write or commit then';
  if (made?.length !== 0 && !isDeepStrictEqual(made, foreseen))
    throw new Mistake(`${where} has other writes with a result than without one`, hint);
  if (returned.ends === 'commit' && returned.accesses.length === 0 && pending.ends === undefined)
    throw new Mistake(`${where} ends its transaction only with a result`, hint);
}
