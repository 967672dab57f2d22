import type { FinishedRun } from '../../runner/verdict/run-result.ts';
import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { type Hint, hintsOf } from '../../testkit/lab-test/worded.ts';

/** The amount of help in a failure: none, the mistake and its rule, or also the simplest scenario that shows it. */
export type HintLevel = 'off' | 'rule' | 'scenario';

/**
 * The hints of a failure, as far as the course shows them.
 *
 * @param results of all tests that have run.
 */
export function hintsFor(
  result: FinishedRun,
  results: readonly FinishedRun[],
  { hints: level }: { hints: HintLevel },
): Hint[] {
  const { failure } = result.run;
  if (failure === null) return [];
  const own = ownHints(failure, level);
  return level === 'scenario' ? [...own, { text: shortestScenario(result, results), isGeneral: false }] : own;
}

/** A test words its hint during the run, which knows no level. The hints of an explanation are left out by `explainRun`. */
export function ownHints(failure: RunFailure, level: HintLevel): Hint[] {
  return level === 'off' ? [] : hintsOf(failure);
}

/** Names the test that needs the fewest events to violate the same property. Its title says what it was written to check. */
function shortestScenario(result: FinishedRun, results: readonly FinishedRun[]): string {
  const { test } = results
    .filter(
      ({ plannedRun, run }) => !isHidden(plannedRun.test) && run.failure?.property === result.run.failure?.property,
    )
    .reduce((shortest, other) => (lengthOf(other) < lengthOf(shortest) ? other : shortest), result).plannedRun;
  return `the shortest test that violates this property: ${test.id}, ${test.title}`;
}

/** The events of a short run leave out all the runs before it, and the test's title does not describe that run. */
function lengthOf({ run }: FinishedRun): number {
  return run.failure?.isInShortRun ? Number.POSITIVE_INFINITY : run.events;
}
