import { ResultCache } from '../../execution/result-cache.ts';
import type { TestRunnerOptions } from '../../execution/test-runner.ts';
import type { LoadedSubmission } from '../../submission/loaded-submission.ts';
import type { JudgedRun } from './judge-again.ts';

/**
 * Says so if the user's environment variables have changed a run, because a plain `labs test` reports the run without them.
 *
 * @param runs the options with which the subject was judged.
 * @param plain the same code without the variables.
 */
export async function noteOtherRun(
  { plannedRun, run }: JudgedRun,
  runs: TestRunnerOptions,
  plain: LoadedSubmission,
  judge: (options: TestRunnerOptions) => Promise<JudgedRun>,
): Promise<void> {
  const names = Object.keys(runs.submission.bundleOf(plannedRun.test.entry.name).env ?? {});
  if (names.length === 0 || run.realClock !== undefined) return;
  const usual = await judge({ ...runs, submission: plain, cache: runs.cache && new ResultCache(plain, runs.limits) });
  if (usual.run.digest === run.digest && usual.run.status === run.status) return;
  console.error(
    `note: your code reads the environment, so this run differs from the one in a plain \`labs test\`. To see that one, unset ${names.join(', ')}`,
  );
}
