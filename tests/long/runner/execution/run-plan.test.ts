import { expect, test } from 'vitest';
import { packagePath } from '../../../../src/base/package-path.ts';
import { definedTests } from '../../../../src/labs/registry.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { type RunPlanOptions, runPlan } from '../../../../src/runner/execution/run-plan.ts';
import { folderWith, IDLE_RAFT, raftModule } from '../../../cli/labs.ts';

/** The statuses of the first test of Raft with three seeds, on a submission that never returns from a loop. */
async function statuses(options: Pick<RunPlanOptions, 'jobs' | 'rules'>): Promise<string[]> {
  const folder = folderWith({ 'raft.ts': raftModule(`setTimeout(() => { for (;;); }, 5);\n  return ${IDLE_RAFT};`) });
  const [first] = definedTests('raft/election');
  if (first === undefined) expect.unreachable();
  const submission = await findSubmission(folder, loadConfig(packagePath())).load([first.entry]);
  const plannedRuns = [1, 2, 3].map((seed) => ({ test: first, seed }));
  const limits = { memoryMb: 128, stepCpuMs: 500, cpuS: 20 };
  return (await runPlan({ submission, plannedRuns, limits, consoleFd: undefined, ...options })).map(
    ({ run }) => run.status,
  );
}

test('what reaches a limit is run once, if nobody has asked for more, however many workers there are', async () => {
  const once = ['livelock', 'skipped', 'skipped'];
  expect(await statuses({ jobs: 1, rules: { endsAtLimits: true } })).toEqual(once);
  expect(await statuses({ jobs: 3, rules: { endsAtLimits: true } })).toEqual(once);
  expect(await statuses({ jobs: 1, rules: { stopsAt: 'any' } })).toEqual(once);
  expect(await statuses({ jobs: 3 })).toEqual(['livelock', 'livelock', 'livelock']);
});
