import { packagePath } from '../../../src/base/package-path.ts';
import { BUNDLE_NAME } from '../../../src/harness/nodes/bundle.ts';
import type { Variation } from '../../../src/harness/variation.ts';
import { TESTS } from '../../../src/labs/registry.ts';
import { bundleSubmission } from '../../../src/languages/typescript/build/bundle.ts';
import { locateEntry } from '../../../src/languages/typescript/build/locate.ts';
import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';
import type { LabTest } from '../../../src/testkit/lab-test/lab-test.ts';
import type { Aspect } from '../../../src/testkit/lab-test/observed-run/observed-run.ts';
import type { TestRun } from '../../../src/testkit/lab-test/test-run.ts';
import { observeWhole } from '../../play-whole.ts';

const ROOT = packagePath('reference', 'labs');
const SEED = 1;

/** Runs a planted bug in its directed test. */
export function runScenario({ scenario, patches }: LabBug): Promise<TestRun> {
  const labTest = TESTS.find(({ id }) => id === scenario);
  if (labTest === undefined) throw new Error(`there is no test ${scenario}`);
  return runReference(labTest, patches);
}

/** Runs the reference, changed by the patches, in a test. */
export async function runReference(
  labTest: LabTest,
  patches: LabBug['patches'] = [],
  variation: Variation = {},
  seed = SEED,
  root = ROOT,
): Promise<TestRun> {
  return (await observeReference(labTest, { patches, variation, seed, root })).run;
}

/** The same, and looks at an aspect of the run. */
export async function observeReference(
  labTest: LabTest,
  { patches = [] as LabBug['patches'], variation = {} as Variation, seed = SEED, root = ROOT },
  aspect?: Aspect,
) {
  const { entry } = labTest;
  const entryPath = locateEntry(root, entry, undefined);
  const { code } = await bundleSubmission({ entry, entryPath, root, replacements: {}, patches });
  return observeWhole({ code, fileName: BUNDLE_NAME }, { test: labTest, seed, variation }, aspect);
}
