import { isHidden } from '../../testkit/lab-test/lab-test.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { worded } from '../../testkit/lab-test/worded.ts';
import type { FinishedRun } from '../../verdict/run-result.ts';

/** The amount of help in a failure: none, the mistake and its rule, or also the simplest scenario that shows it. */
export type HintLevel = 'off' | 'rule' | 'scenario';

/**
 * The hint of a failure, as far as the course shows it; undefined where nothing is known.
 *
 * @param results of all tests that have run.
 */
export function hintFor(
  result: FinishedRun,
  results: readonly FinishedRun[],
  { hints: level }: { hints: HintLevel },
): string | undefined {
  const { failure } = result.run;
  if (failure === null) return undefined;
  const lines = [ownHint(failure, level), level === 'scenario' ? shortestScenario(result, results) : ''];
  return lines.filter(Boolean).join('\n') || undefined;
}

/** A test words its hint during the run, which knows no level. The hints of an explanation are left out by `explainRun`. */
export function ownHint(failure: RunFailure, level: HintLevel): string | undefined {
  return level === 'off' ? undefined : worded(failure).hint || undefined;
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
