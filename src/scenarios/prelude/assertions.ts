import type { AssertionError } from 'node:assert';
import { shortenPair } from '../../base/shorten-pair.ts';
import { library } from '../../harness/realm/console.ts';
import { Mistake, ONE_LINE } from '../mistake.ts';
import type { Complaint } from '../protocol.ts';

const BY_IDENTITY = ['strictEqual', '=='];
const BY_CONTENT = ['deepStrictEqual', 'deepEqual'];
const IN_ANY_ORDER = { ...ONE_LINE, sorted: true };
/** With the usual limits, two long lists would both end before they differ. */
const UNCUT = { ...ONE_LINE, depth: 12, maxArrayLength: null, maxStringLength: null };
const VALUE_CHARS_MAX = 240;

export function isAssertion(error: unknown): error is AssertionError {
  return error instanceof Error && 'code' in error && error.code === 'ERR_ASSERTION';
}

/** A generated message has several lines, and repeats the values. */
export function assertionDetails(error: AssertionError): Omit<Complaint, 'hint' | 'line'> {
  const { generatedMessage, message, operator, expected, actual } = error;
  const hasValues = operator !== 'fail';
  const negation = /^(not|doesNot|!)/.test(operator) ? 'not ' : '';
  const whole = (value: unknown) => (value instanceof Promise ? showValue(value) : library().inspect(value, UNCUT));
  const [wanted, got] = shortenPair(whole(expected), whole(actual), VALUE_CHARS_MAX);
  return {
    message: generatedMessage ? '' : (message.split('\n')[0] ?? ''),
    expected: hasValues ? negation + wanted : '',
    actual: hasValues ? got : '',
  };
}

/**
 * Finds a comparison that fails because of how it is written, whatever the solution does.
 *
 * @param knowsTypes false in a lecturer's lab, where students' code decides the types of results.
 */
export function impossibleComparison(
  { operator, actual, expected }: AssertionError,
  knowsTypes: boolean,
): Mistake | undefined {
  if (![...BY_IDENTITY, ...BY_CONTENT].includes(operator)) return undefined;
  if ([actual, expected].flat().some((value) => value instanceof Promise))
    return new Mistake('an assertion compares a promise', 'add `await` before the call, or use `await Promise.all(…)`');
  const [actualKind, expectedKind] = [actual, expected].map(typeInWords);
  if (actualKind === undefined || expectedKind === undefined) return undefined;
  const values = `${showValue(actual)} and ${showValue(expected)}`;
  if (actualKind !== expectedKind && knowsTypes)
    return new Mistake(`an assertion compares ${actualKind} with ${expectedKind}`, `the values are ${values}`);
  const [actualLook, expectedLook] = [actual, expected].map((each) => library().inspect(each, IN_ANY_ORDER));
  if (BY_IDENTITY.includes(operator) && typeof actual === 'object' && actualLook === expectedLook)
    return new Mistake(`equal() compares the identities of ${values}`, 'to compare their contents, use deepEqual()');
  return undefined;
}

/** Undefined for the values that stand for "none" or "no" beside values of any kind. */
function typeInWords(value: unknown): string | undefined {
  if (value === undefined || value === null || typeof value === 'boolean') return undefined;
  if (Array.isArray(value)) return 'an array';
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`;
}

export function showValue(value: unknown): string {
  return value instanceof Promise ? 'a promise' : library().inspect(value, ONE_LINE);
}
