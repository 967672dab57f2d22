import { join } from 'node:path';
import { makeFolder } from '../../base/make-folder.ts';
import { type ReplayContext, replayLine } from '../../execution/replay-line.ts';
import { TestRunner, type TestRunnerOptions } from '../../execution/test-runner.ts';
import { tokenOf } from '../../execution/token.ts';
import type { HintLevel } from '../../failures/explain/hint-for.ts';
import { renderRunPage } from '../../pages/render-run-page.ts';
import type { FinishedRun } from '../../verdict/run-result.ts';
import { writeOutput } from '../output-file.ts';

/**
 * Writes the page of a run for each test that failed, of its first run that did. Runs of which nothing is recorded have none,
 * because their process has ended.
 *
 * @returns the paths of the pages.
 */
export async function writeRunPages(
  results: readonly FinishedRun[],
  folder: string,
  { replay, hints, ...options }: Omit<TestRunnerOptions, 'consoleFd'> & { replay: ReplayContext; hints: HintLevel },
): Promise<string[]> {
  const failed = results.filter(({ run }) => run.failure !== null && run.events > 0);
  const first = failed.filter(
    ({ plannedRun }, place) => failed.findIndex((other) => other.plannedRun.test.id === plannedRun.test.id) === place,
  );
  if (first.length > 0) makeFolder(folder, 'name a folder that can be made with --html');
  const submission = options.submission.withOwnVariables();
  const runner = new TestRunner({ ...options, submission, consoleFd: undefined });
  const paths: string[] = [];
  try {
    for (const { plannedRun } of first) {
      const { run, observations } = await runner.judge(plannedRun, 'steps');
      const { failure } = run;
      const { record } = observations;
      if (failure === null || record === undefined) continue;
      const { title, entry } = plannedRun.test;
      const token = tokenOf(plannedRun);
      const path = join(folder, `${token.replaceAll('/', '-')}.html`);
      const map = submission.sourceMap(entry.name);
      const command = replayLine(plannedRun, replay, 'explain');
      writeOutput(path, renderRunPage({ token, command, title, failure, hints, record, submission, map }));
      paths.push(path);
    }
  } finally {
    runner.close();
  }
  return paths;
}
