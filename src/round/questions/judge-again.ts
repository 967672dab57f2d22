import type { RunToExplain } from '../../failures/explain/record-for.ts';
import { TestRunner, type TestRunnerOptions } from '../../runner/execution/test-runner.ts';
import type { PlannedRun } from '../../runner/verdict/run-result.ts';
import type { Aspect } from '../../testkit/lab-test/observed-run/observed-run.ts';
import type { RunRecord } from '../../testkit/lab-test/observed-run/run-record.ts';
import { endOf, shownFailure } from '../../testkit/lab-test/test-run.ts';
import type { ChosenRun } from '../choose-run.ts';
import { seekingRaces } from '../plan/seeking-races.ts';
import { hasQuestion, type Questions } from './explain-options.ts';

export interface JudgedRun extends RunToExplain {
  /** Present if the verdict's own run was recorded. */
  record?: RunRecord | undefined;
}

/** The verdict to explain. For a port it comes from a run that nothing records, since that could push it over a limit. */
export async function judgeAgain(
  plannedRun: PlannedRun,
  { workspace: { config, submission }, finding, options: given }: Omit<ChosenRun<Questions>, 'tokenOrFile'>,
  options: TestRunnerOptions,
): Promise<JudgedRun> {
  const plain = { ...plannedRun, stopsRepeats: true };
  const [watched = plain] = seekingRaces([plain], config.race, submission.goVersion);
  const showsRaces = finding !== undefined || plain.test.original !== undefined;
  const runner = new TestRunner(options);
  try {
    const isRecorded = hasQuestion(given) && runner.client.isCached(watched);
    // A run that `labs test` has made with the race detector fails in the same way without it.
    if (showsRaces || runner.client.isCached(watched)) {
      const { run, observations } = await runner.judge(watched, isRecorded ? undefined : aspectOf(watched, runner));
      const failure = run.findings?.find(({ key }) => key === finding) ?? shownFailure(run);
      if (showsRaces || endOf(run) !== undefined)
        return { plannedRun: showsRaces ? watched : plain, run, failure, record: observations.record };
    }
    const { run } = await runner.judge(plain);
    return { plannedRun: plain, run, failure: shownFailure(run) };
  } finally {
    runner.close();
  }
}

function aspectOf(plannedRun: PlannedRun, runner: TestRunner): Aspect | undefined {
  const machine = plannedRun.test.original && (plannedRun.test.original.machine ?? 'wasm');
  // In WebAssembly, a handout's own test has the race detector only while its statements are recorded.
  if (machine !== 'native') return machine && 'steps';
  // A native run is traced later, if it can be repeated. Otherwise its output is all that there is.
  return runner.client.isCached(plannedRun) ? undefined : 'log';
}
