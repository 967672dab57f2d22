import type { AssertionError } from 'node:assert';
import { delaysMessages } from '../../harness/holds.ts';
import type { World } from '../../harness/world.ts';
import { type FailureDetails, Inconclusive, type Property, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { SCENARIO_PASSES } from '../../testkit/lab-test/user-scenario.ts';
import { Mistake, showValue } from '../mistake.ts';

const SCENARIO_WORKS: Property = {
  name: 'the scenario works',
  kind: 'vacuous',
  statement: 'a scenario gives a verdict only if it can run to its end',
};

/** The end of a run whose scenario has a mistake. */
export function brokenScenario({ message, hint }: Mistake): Inconclusive {
  const details = { cause: 'broken-scenario', expected: '', actual: '', hint } as const;
  return new Inconclusive(SCENARIO_WORKS, `the scenario cannot go on: ${message}`, details);
}

/** An assertion counts on the faults that its scenario has set up. So it proves nothing if `labs shrink` or `fuzz` has changed them. */
export function failedAssertion({ variation, isFaultFree }: World, details: FailureDetails): Error {
  if (isFaultFree || variation.omittedFaults?.length || delaysMessages(variation))
    return brokenScenario(new Mistake('this run changes the faults that an assertion may count on'));
  return new PropertyViolated(SCENARIO_PASSES, { ...details, cause: 'assertion' });
}

/** Node's own messages differ between its versions, and have colours. */
export function assertionDetails({
  generatedMessage,
  message,
  operator,
  expected,
  actual,
}: AssertionError): FailureDetails {
  const hasValues = operator !== 'fail';
  const negation = /^(not|doesNot|!)/.test(operator) ? 'not ' : '';
  return {
    message: `the scenario’s assertion fails${generatedMessage ? '' : `: ${message.split('\n')[0]}`}`,
    expected: hasValues ? negation + showValue(expected) : '',
    actual: hasValues ? showValue(actual) : '',
  };
}

export function blockedWait(verb: string, obstacle: string): Mistake {
  return new Mistake(
    `${verb}() waits while ${obstacle}`,
    'end that fault first, or use completes() for an operation that may hang',
  );
}

export function isOfLiveness(error: unknown): boolean {
  return error instanceof PropertyViolated && error.property.kind === 'liveness';
}
