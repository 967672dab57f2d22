import { join } from 'node:path';
import { uniqueBy } from '../../../base/group-by.ts';
import { makeFolder } from '../../../base/make-folder.ts';
import { writeOutput } from '../../../base/output-file.ts';
import type { RunContext } from '../../../report/document.ts';
import { renderRunPage } from '../../../report/pages/render-run-page.ts';
import { loadCode } from '../../../round/load-code.ts';
import type { TestRound } from '../../../round/test-round.ts';
import { replayLine } from '../../../runner/execution/replay-line.ts';
import { TestRunner } from '../../../runner/execution/test-runner.ts';
import { tokenOf } from '../../../runner/execution/token.ts';
import type { FinishedRun } from '../../../runner/verdict/run-result.ts';

/**
 * Writes the page of a run for each test that failed, of its first run that did. Runs of which nothing is recorded have none,
 * because their process has ended.
 */
export async function writeRunPages(
  results: readonly FinishedRun[],
  folder: string,
  { round, context }: { round: TestRound; context: RunContext },
): Promise<void> {
  const failed = results.flatMap(({ plannedRun, run }) => (run.failure && run.events > 0 ? plannedRun : []));
  if (failed.length === 0) return;
  makeFolder(folder, 'name a folder that can be made with --html');

  const { workspace } = round.plan;
  const { isolation } = round.tools;
  const { limits, hints } = workspace.config;
  const code = await loadCode(failed, { ...round.builds.options, cache: true }, workspace, isolation?.sandbox);
  const submission = code.withOwnVariables();
  const runner = new TestRunner({ submission, limits, isolation, consoleFd: undefined });
  try {
    for (const plannedRun of uniqueBy(failed, ({ test }) => test.id)) {
      const { run, observations } = await runner.judge(plannedRun, 'steps');
      const { failure } = run;
      const { record } = observations;
      if (failure === null || record === undefined) continue;
      const { title, entry } = plannedRun.test;
      const token = tokenOf(plannedRun);
      const path = join(folder, `${token.replaceAll('/', '-')}.html`);
      const map = submission.sourceMap(entry.name);
      const command = replayLine(plannedRun, context.replay, 'explain');
      writeOutput(path, renderRunPage({ token, command, title, failure, hints, record, submission, map }));
      console.error(`see it fail: ${path}`);
    }
  } finally {
    runner.close();
  }
}
