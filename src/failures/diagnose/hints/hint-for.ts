import type { CellResult } from '../../../execution/run-cells.ts';
import { type LabTest, partOf } from '../../../labs/lab-test/lab-test.ts';
import { signatureOf } from '../../../labs/lab-test/signature.ts';
import { definedTests } from '../../../labs/registry.ts';
import { type BugSymptoms, bugSymptoms } from './bug-symptoms.ts';
import { nearestBug, type Outcome } from './nearest-bug.ts';

/** The amount of help in a failure: none, the rule that the run breaks, or also a planted bug that fails like it. */
export type HintLevel = 'off' | 'rule' | 'scenario';

/**
 * The hint of a failure, as far as the course shows it; undefined where nothing is known.
 *
 * @param results of the whole run. The tests that pass distinguish bugs whose failures are alike.
 */
export function hintFor(
  result: CellResult,
  results: readonly CellResult[],
  { hints: level }: { hints: HintLevel },
): string | undefined {
  const { failure } = result.run;
  if (failure === null || level === 'off') return undefined;
  // A test may also fail for another reason than the one that it was written for.
  const own = failure.hint === result.cell.test.hint ? `the rule that this test checks: ${failure.hint}` : failure.hint;
  const bug = level === 'scenario' ? likelyBug(result, results, bugSymptoms()) : undefined;
  const alike =
    bug === undefined
      ? []
      : [`the same tests fail with a planted bug: ${bug.hint}`, describeScenario(bug.scenario, results)];
  return [own, ...alike].filter((line) => line !== '').join('\n') || undefined;
}

/**
 * The bug to which a failure points; undefined when the failure may have many causes. One test alone says too little:
 * the other tests of its part must have run, too.
 */
export function likelyBug(
  { cell, run: { failure } }: CellResult,
  results: readonly CellResult[],
  bugs: readonly BugSymptoms[],
): BugSymptoms | undefined {
  // An operation that does not end looks the same whatever keeps it from ending.
  if (failure === null || failure.kind === 'liveness') return undefined;
  const part = partOf(cell.test.name);
  const run = results.filter((other) => other.cell.seed === cell.seed && partOf(other.cell.test.name) === part);
  const hasRun = ({ name }: LabTest) =>
    run.some((other) => other.cell.test.name === name && other.run.status !== 'skipped');
  if (!definedTests(part).every(hasRun)) return undefined;
  return nearestBug({ test: cell.test.name, signature: signatureOf(failure) }, run.map(outcomeOf), bugs);
}

function outcomeOf({ cell, run }: CellResult): Outcome {
  return { test: cell.test.name, signature: run.failure === null ? undefined : signatureOf(run.failure) };
}

/** The directed test of a bug, which has run like all tests of its part. */
function describeScenario(name: string, results: readonly CellResult[]): string {
  const scenario = results.find(({ cell }) => cell.test.name === name)?.cell.test;
  return `test for this bug: ${scenario?.id}, ${scenario?.title}`;
}
