import { stripVTControlCharacters } from 'node:util';
import { known } from '../../../src/base/assert.ts';
import type { Screen } from '../../../src/base/fit-screen.ts';
import { packagePath } from '../../../src/base/package-path.ts';
import { explainRun, type FullExplanation } from '../../../src/failures/explain/explain-run.ts';
import type { Variation } from '../../../src/harness/variation.ts';
import { definedTest } from '../../../src/labs/registry.ts';
import { findSubmission } from '../../../src/languages/find-submission.ts';
import { formatExplanation } from '../../../src/report/explanation/format-explanation.ts';
import { screenAbove } from '../../../src/report/explanation/screen-above.ts';
import { storyOf } from '../../../src/report/explanation/story-of.ts';
import { loadConfig } from '../../../src/runner/config/load-config.ts';
import { readBundle } from '../../../src/runner/submission/read-bundle.ts';
import { hintsOf } from '../../../src/testkit/lab-test/worded.ts';
import { observeWhole } from '../../play-whole.ts';
import { type Bug, buggyReference } from './buggy.ts';

type Explained = FullExplanation & { folder: string };

/** Records a test with statements and variables, on the reference with bugs. */
export async function explained(
  name: string,
  bugs: readonly Bug[],
  seed = 1,
  variation: Variation = {},
): Promise<Explained> {
  const { entry } = definedTest(name);
  const config = { ...loadConfig(packagePath()), entries: {} };
  const submission = await findSubmission(buggyReference(...bugs), config).load([entry], { isInstrumented: true });
  const bundle = readBundle(known(submission.bundleFiles[entry.name], 'bundle'));
  const { run, observations } = await observeWhole(bundle, { test: definedTest(name), seed, variation }, 'steps');
  const { failure } = submission.explainFailure(entry.name, run);
  const sources = { submission, map: submission.sourceMap(entry.name) };
  return {
    ...known(explainRun(known(observations.record, 'record'), failure, sources), 'explanation'),
    failure,
    folder: submission.folder,
    sources,
  };
}

/** The text of `labs explain`, without its commands. @param lines the value of `--lines`. */
export function textOf(full: Explained, screen: Screen = screenAbove([], false), lines?: number): string {
  const failure = known(full.failure, 'failure');
  const story = storyOf(failure, full, { folder: full.folder, isWhole: !Number.isFinite(screen.rows), lines });
  return stripVTControlCharacters(
    formatExplanation({ failure, hints: hintsOf({ ...failure, ...story.advice }) }, story, screen).join('\n'),
  );
}

/** The text of `labs explain --lines 10`, without its indentation. */
export async function screenOf(
  name: string,
  bugs: readonly Bug[],
  seed = 1,
  variation: Variation = {},
): Promise<string> {
  return textOf(await explained(name, bugs, seed, variation), screenAbove([], true), 10).replaceAll(/ +/g, ' ');
}

/** The one screen of `labs explain`, without its indentation. */
export async function firstScreenOf(name: string, bugs: readonly Bug[]): Promise<string> {
  return textOf(await explained(name, bugs)).replaceAll(/ +/g, ' ');
}
