import { stripVTControlCharacters } from 'node:util';
import { known } from '../../../src/base/assert.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { formatExplanation, formatFailure } from '../../../src/cli/explain/format-explanation.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { explainRun, type FullExplanation } from '../../../src/failures/explain/explain-run.ts';
import { hostFor } from '../../../src/harness/nodes/host-for.ts';
import type { Variation } from '../../../src/harness/variation.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/submission/find-submission.ts';
import { readBundle } from '../../../src/submission/read-bundle.ts';
import { observedRun } from '../../../src/testkit/lab-test/observed-run/observed-run.ts';
import type { RunFailure } from '../../../src/testkit/lab-test/test-run.ts';
import { type Bug, buggyReference } from './buggy.ts';

/** Records a test with statements and variables, on the reference with bugs. */
export async function explained(
  name: string,
  bugs: readonly Bug[],
  seed = 1,
  variation: Variation = {},
): Promise<FullExplanation & { failure: RunFailure | null }> {
  const { entry } = definedTest(name);
  const config = { ...loadConfig(packagePath()), entries: {} };
  const submission = await findSubmission(buggyReference(...bugs), config).load([entry], { isInstrumented: true });
  const bundle = readBundle(known(submission.bundleFiles[entry.name], 'bundle'));
  const { run, observations } = await observedRun(definedTest(name), 'steps', () => ({
    seed,
    variation,
    host: hostFor(bundle),
  }));
  const { failure } = submission.explainFailure(entry.name, run);
  const sources = { submission, map: submission.sourceMap(entry.name) };
  return { ...known(explainRun(known(observations.record, 'record'), failure, sources), 'explanation'), failure };
}

/** The lines that `labs explain` prints below the failure, without their indentation. */
export async function screenOf(
  name: string,
  bugs: readonly Bug[],
  seed = 1,
  variation: Variation = {},
): Promise<string> {
  const full = await explained(name, bugs, seed, variation);
  const lines = formatExplanation([], known(full.failure, `failure of ${name}`), full);
  return stripVTControlCharacters(lines.join('\n')).replaceAll(/ +/g, ' ');
}

/** The first 24 lines of `labs explain` and the marked steps below them, without their indentation. */
export async function firstScreenOf(name: string, bugs: readonly Bug[]): Promise<string> {
  const full = await explained(name, bugs);
  const failure = known(full.failure, `failure of ${name}`);
  const lines = formatExplanation(formatFailure(failure, full.hint), failure, full).join('\n');
  const isShown = (line: string, place: number) => place < 24 || /^[✗?]/.test(line);
  return stripVTControlCharacters(lines).split('\n').filter(isShown).join('\n').replaceAll(/ +/g, ' ');
}
