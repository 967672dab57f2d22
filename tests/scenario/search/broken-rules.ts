import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { Explanation } from '../../../src/failures/explain/explanation.ts';
import type { KeyEvent } from '../../../src/failures/obligations/key-event.ts';
import { sentenceOf } from '../../../src/failures/record/row.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import { RecordedRun } from '../../../src/testkit/lab-test/observed-run/recorded-run.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { observeWhole } from '../../play-whole.ts';

/** Records a test on a solution in `reference`, with changes. */
export async function recordedRun(
  name: string,
  patches: readonly SourcePatch[],
  solution = 'labs',
): Promise<{ run: RecordedRun; failure: RunFailure | null }> {
  const test = definedTest(name);
  const config = { ...loadConfig(packagePath()), entries: {} };
  const { bundleFiles } = await findSubmission(packagePath('reference', solution), config).load([test.entry], {
    patches,
  });
  const bundle = readBundle(known(bundleFiles[test.entry.name], 'bundle'));
  const { run, observations } = await observeWhole(bundle, { test, seed: 1 }, 'events');
  return { run: new RecordedRun(known(observations.record, 'record')), failure: run.failure };
}

/** The mistake that the explanation of a test finds in the reference with changes. Its text is a whole sentence. */
export async function mistakeWith(name: string, patches: readonly SourcePatch[]): Promise<KeyEvent | undefined> {
  const { run, failure } = await recordedRun(name, patches);
  const mistake = new Explanation(run, failure).keyEvents.find(({ role }) => role === 'mistake');
  return mistake && { ...mistake, text: sentenceOf(run, mistake) };
}
