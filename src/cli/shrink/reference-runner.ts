import { realpathSync } from 'node:fs';
import { findReference } from '../../base/reference-path.ts';
import { TestRunner } from '../../execution/test-runner.ts';
import type { Workspace } from '../../plan/workspace.ts';
import { findSubmission } from '../../submission/find-submission.ts';
import type { PlannedRun } from '../../verdict/planned-run.ts';

/**
 * A runner of the reference, which passes every test; undefined when the reference is not installed, lacks the lab, or is the submission
 * itself.
 */
export async function referenceRunner(
  plannedRuns: readonly PlannedRun[],
  { config, submission: own }: Workspace,
): Promise<TestRunner | undefined> {
  const folder = findReference('labs');
  if (folder === undefined || plannedRuns.some(({ test }) => test.scenario?.lab)) return undefined;
  if (realpathSync.native(own.folder) === realpathSync.native(folder)) return undefined;
  const entries = [...new Set(plannedRuns.map(({ test }) => test.entry))];
  const submission = await findSubmission(folder).load(entries);
  return new TestRunner({ submission, limits: config.limits, consoleFd: undefined });
}
