import { known } from '../../../../src/base/assert.ts';
import { packagePath } from '../../../../src/base/package-path.ts';
import type { Bundle } from '../../../../src/harness/nodes/bundle.ts';
import { findSubmission } from '../../../../src/languages/find-submission.ts';
import { loadConfig } from '../../../../src/runner/config/load-config.ts';
import { readBundle } from '../../../../src/runner/submission/read-bundle.ts';
import type { LoadOptions } from '../../../../src/runner/submission/submission.ts';
import { judgeRun } from '../../../../src/runner/verdict/run-rulings.ts';
import type { LabTest } from '../../../../src/testkit/lab-test/lab-test.ts';
import { observeWhole } from '../../../play-whole.ts';

const config = { ...loadConfig(packagePath()), entries: {} };

export async function bundleFor({ entry }: LabTest, options: LoadOptions): Promise<Bundle> {
  const { bundleFiles } = await findSubmission(packagePath('reference', 'labs'), config).load([entry], options);
  return readBundle(known(bundleFiles[entry.name], 'bundle'));
}

export async function judged(bundle: Bundle, labTest: LabTest) {
  const play = async (main) => (await observeWhole(bundle, main)).run;
  const plannedRun = { test: labTest, seed: 1 };
  return judgeRun(plannedRun, await play(plannedRun), play);
}
