import { firstNames } from '../../base/first-names.ts';
import { groupBy } from '../../base/group-by.ts';
import type { PlannedRun } from '../../execution/plan.ts';
import { type FinishedRun, skippedResult } from '../../execution/run-plan.ts';
import { VERDICTS } from '../../report/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Workspace } from '../code-options.ts';
import { printNotes } from '../grade/print-notes.ts';
import { type LabsExecution, runLabs } from './run-labs.ts';
import type { TestOptions } from './test-options.ts';

const NAMES_MAX = 3;

/**
 * Runs the handout's own tests in the parts whose ports have passed. The others are skipped, and so is one that the simulated
 * machine cannot judge.
 *
 * @param ported the results that have to pass.
 */
export async function followPorts(
  { following, ported }: { following: readonly PlannedRun[]; ported: readonly FinishedRun[] },
  options: TestOptions,
  workspace: Workspace,
  execution: Omit<LabsExecution, 'onFailure'>,
): Promise<FinishedRun[]> {
  const failing = new Set(
    ported.flatMap(({ plannedRun, run }) => (run.failure === null ? [] : partOf(plannedRun.test.id))),
  );
  const isDue = ({ test }: PlannedRun) => !failing.has(partOf(test.id)) && !(options.bail && failing.size > 0);
  const skipped = following.filter((plannedRun) => !isDue(plannedRun)).map(skippedResult);
  for (const result of skipped) execution.onResult(result);
  const counted = (result: FinishedRun) => (isUnjudged(result) ? skippedResult(result.plannedRun) : result);
  const onResult = (result: FinishedRun) => execution.onResult(counted(result));
  const results = await runLabs(following.filter(isDue), options, workspace, { ...execution, onResult });
  // A build that a late failure has made needless still has to remove its temporary files.
  await Promise.allSettled(execution.builds?.values() ?? []);
  for (const [reason, own] of groupBy(results.filter(isUnjudged), ({ run }) => run.failure?.message)) {
    const names = firstNames([...new Set(own.map(({ plannedRun }) => plannedRun.test.title))], NAMES_MAX).join(', ');
    printNotes('note', [`labs cannot judge the handout’s own ${names}, so use \`go test\`: ${reason}`]);
  }
  return [...results.map(counted), ...skipped];
}

/** A tester that computes much is slower here than with `go test`, and the ports have shown that the code keeps the limits. */
function isUnjudged({ run: { status, failure } }: FinishedRun): boolean {
  return VERDICTS[status] === 'undecided' || status === 'oom' || failure?.cause === 'cpu-limit';
}
