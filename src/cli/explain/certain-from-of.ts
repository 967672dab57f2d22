import { setTimeout as sleep } from 'node:timers/promises';
import type { PlannedRun } from '../../execution/plan.ts';
import type { TestRunner } from '../../execution/test-runner.ts';
import { type FailedRun, findCertainFrom } from '../../failures/explain/certain-from.ts';
import type { Continuation } from '../../harness/variation.ts';
import type { Workspace } from '../../plan/workspace.ts';
import { referenceRunner } from '../shrink/reference-runner.ts';
import { terminalSpinner } from '../spinner.ts';

/** A fault-free continuation may be much longer than the run that failed, so the search also has a limit in real time. */
const SEARCH_MS_MAX = 20_000;

/** Looks for the moment from which on the run fails for certain. */
export async function certainFromOf(
  plannedRun: PlannedRun,
  failed: FailedRun,
  { runner, workspace }: { runner: TestRunner; workspace: Workspace },
): Promise<number | undefined> {
  // Only our own tests can go on without their faults.
  if (plannedRun.test.original !== undefined) return undefined;
  // Sharded services run for too long, and code that was ended for its CPU time would use it up in every future.
  if (plannedRun.test.name.startsWith('shardkv') || failed.run.status === 'livelock') return undefined;
  const reference = await referenceRunner([plannedRun], workspace);
  if (reference === undefined) return undefined;
  const spinner = (await terminalSpinner())?.start(
    'looking for the last fault that the failure needs; Ctrl-C skips this',
  );
  const overdue = sleep(SEARCH_MS_MAX, undefined, { ref: false });
  const runWith = (someone: TestRunner) => async (calm: Continuation) => {
    return (await someone.run({ ...plannedRun, variation: { ...plannedRun.variation, calm } })).run;
  };
  try {
    return await Promise.race([findCertainFrom(failed, runWith(runner), runWith(reference)), overdue]);
  } finally {
    spinner?.stop();
    reference.close();
  }
}
