import type { BugSymptoms } from './bug-symptoms.ts';

/** The end of a test: the signature of its failure, or undefined when the test passed. */
export interface Outcome {
  test: string;
  signature: string | undefined;
}

/**
 * Least likeness of a run and a bug. `labs selfcheck` measures what comes of it: how many hints name a wrong rule when
 * the bug is not on the list.
 */
const LIKENESS_MIN = 2 / 3;

/**
 * The planted bug whose failures are most like those of a run. Likeness is the share of tests that fail in the same
 * way, of those that fail in the run, with the bug, or both.
 *
 * @param run the outcomes of the tests of a part, at one seed.
 * @returns undefined when the failure in question is not one of the bug's, when no bug is like the run, and when several
 *   with different advice are. A wrong rule would lead a student astray.
 */
export function nearestBug(
  failure: Outcome,
  run: readonly Outcome[],
  bugs: readonly BugSymptoms[],
): BugSymptoms | undefined {
  const failed = run.filter(({ signature }) => signature !== undefined);
  const similar = bugs
    .filter(({ failures }) => failures[failure.test] === failure.signature)
    .map((bug) => ({ bug, likeness: likenessOf(failed, bug) }))
    .filter(({ likeness }) => likeness >= LIKENESS_MIN);
  const most = Math.max(...similar.map(({ likeness }) => likeness));
  const nearest = similar.filter(({ likeness }) => likeness === most).map(({ bug }) => bug);
  return new Set(nearest.map(({ hint }) => hint)).size === 1 ? nearest[0] : undefined;
}

function likenessOf(failed: readonly Outcome[], { failures }: BugSymptoms): number {
  const tests = new Set([...failed.map(({ test }) => test), ...Object.keys(failures)]);
  const alike = failed.filter(({ test, signature }) => failures[test] === signature);
  return alike.length / tests.size;
}
