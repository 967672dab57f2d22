import type { FinishedRun, PlannedRun } from '../verdict/run-result.ts';
import type { ScheduleRules } from './schedule/rules.ts';
import { ScheduledRuns } from './schedule/scheduled-runs.ts';
import { withFinds } from './search/finds.ts';
import type { TestRunnerOptions } from './test-runner.ts';

export interface RunPlanOptions extends TestRunnerOptions {
  plannedRuns: readonly PlannedRun[];
  jobs: number;
  rules?: ScheduleRules;
  /** Judge each run for a report, instead of taking it as it ended. */
  judges?: boolean;
  onRun?(): void;
}

/**
 * Makes runs of code that is already built, and returns their results in the order of the plan.
 *
 * @throws LabsError when the submission's code fails while it is loaded.
 */
export async function runPlan(options: RunPlanOptions): Promise<FinishedRun[]> {
  const { plannedRuns, jobs, rules = {}, judges } = options;
  const runs = new ScheduledRuns(plannedRuns, {
    jobs,
    async play(plannedRun, runnerFor) {
      const runner = runnerFor(options);
      const { run } = await (judges ? runner.grade(plannedRun) : runner.run(plannedRun));
      options.onRun?.();
      return { plannedRun, run };
    },
  });
  const results = await runs.run(rules);
  return judges ? withFinds(results) : results;
}
