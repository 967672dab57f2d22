import type { Property, Rule } from '../../base/contract.ts';
import { delaysMessages } from '../../harness/holds.ts';
import type { World } from '../../harness/world.ts';
import { scenarioPasses } from '../../testkit/contract/all-labs.ts';
import { type Evidence, PropertyViolated } from '../../testkit/lab-test/failure.ts';
import { isOfLiveness } from '../../testkit/lab-test/hangs.ts';
import { END_THE_FAULT, Inconclusive, type Reason } from '../../testkit/lab-test/inconclusive.ts';
import type { Words } from '../../testkit/lab-test/observations/kind.ts';
import { Mistake } from '../mistake.ts';

export const SCENARIO_WORKS: Property = {
  name: 'the test works',
  kind: 'vacuous',
  statement: 'a test gives a verdict only if it can run to its end',
};

/** The end of a run for which the scenario may be to blame. */
export function doubtfulScenario(reason: Reason): Inconclusive {
  return new Inconclusive(SCENARIO_WORKS, reason);
}

/** The end of a run whose scenario has a mistake. */
export function brokenScenario({ message, hint }: Mistake): Inconclusive {
  return doubtfulScenario({ kind: 'mistaken-scenario', message, hint });
}

/** Quotes the words that a user has given to a check, if there are any. @param check `an invariant`. */
export function quoting(check: string, words: string): string {
  return `${check} fails${words && `: “${words}”`}`;
}

/** An assertion counts on the faults that its scenario has set up. So it proves nothing if `labs shrink` or `fuzz` has changed them. */
export function failedAssertion({ variation, isFaultFree }: World, words: Words): Error {
  if (isFaultFree || variation.omittedFaults?.length || delaysMessages(variation))
    return doubtfulScenario({ kind: 'changed-faults' });
  return new PropertyViolated(scenarioPasses, { kind: 'assertion', ...words, cause: 'assertion', evidence: [] });
}

/** An assertion about a rule has failed. */
export function brokenBy(rule: Rule, words: Words, evidence: readonly Evidence[]): PropertyViolated {
  return new PropertyViolated(rule, { ...words, kind: 'assertion', cause: 'assertion', evidence });
}

/**
 * The verdict on an `until` that stays false even after labs has ended the faults. By then they may have decided something for
 * good, such as who is elected. So only a solution that no longer works at all is proved wrong.
 */
export function afterUnmetCondition(probe: Promise<unknown>, faults: string): Promise<unknown> {
  return probe.then(
    () => doubtfulScenario({ kind: 'unmet-condition', faults }),
    (error: unknown) => (isOfLiveness(error) ? evenWithoutFaults(error, faults) : error),
  );
}

export function evenWithoutFaults(violation: PropertyViolated, faults: string): PropertyViolated {
  const note = `labs had ended the scenario’s faults (${faults}), and waited once more`;
  violation.details = { ...violation.details, actual: [violation.details.actual, note].filter(Boolean).join('\n') };
  return violation;
}

export function blockedWait(verb: string, obstacle: string): Mistake {
  return new Mistake(`${verb}() waits while ${obstacle}`, END_THE_FAULT);
}

/** Tells whether one of the scenario's own checks has failed. */
export function isAssertion(error: unknown): error is PropertyViolated {
  return error instanceof PropertyViolated && error.property === scenarioPasses;
}
