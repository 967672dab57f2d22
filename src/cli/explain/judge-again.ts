import type { PlannedRun } from '../../execution/plan.ts';
import { seekingRaces } from '../../execution/seeking-races.ts';
import { TestRunner, type TestRunnerOptions } from '../../execution/test-runner.ts';
import type { RunToExplain } from '../../failures/explain/record-for.ts';
import { endOf, shownFailure } from '../../testkit/lab-test/test-run.ts';
import type { ChosenRun } from '../choose-run.ts';

/** The verdict to explain. It comes from a run that nothing records, since recording could push it over a limit. */
export async function judgeAgain(
  plain: PlannedRun,
  { workspace: { config, submission }, finding }: Pick<ChosenRun<unknown>, 'workspace' | 'finding'>,
  options: TestRunnerOptions,
): Promise<RunToExplain> {
  const [watched = plain] = seekingRaces([plain], config.race, submission.goVersion);
  const showsRaces = finding !== undefined || plain.test.original !== undefined;
  const runner = new TestRunner(options);
  try {
    // A run that `labs test` has made with the race detector fails in the same way without it.
    if (showsRaces || runner.isCached(watched)) {
      // A handout's own test has the race detector only while its statements are recorded.
      const { run } = await runner.judge(watched, plain.test.original && 'steps');
      const failure = run.findings?.find(({ key }) => key === finding) ?? shownFailure(run);
      if (showsRaces || endOf(run) !== undefined) return { plannedRun: showsRaces ? watched : plain, run, failure };
    }
    const { run } = await runner.judge(plain);
    return { plannedRun: plain, run, failure: shownFailure(run) };
  } finally {
    runner.close();
  }
}
