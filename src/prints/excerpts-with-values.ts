import type { FullExplanation } from '../failures/explain/explain-run.ts';
import { rootCauseOf } from '../failures/explain/root-cause-of.ts';
import { SourceFiles } from '../failures/own-code/source-files.ts';
import { SlicedRun } from '../failures/slice/sliced-run.ts';
import type { Execution } from '../failures/slice/trace.ts';
import type { Excerpt } from '../testkit/lab-test/excerpt.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import type { Replay } from './replay.ts';
import { valuesAt } from './values-at.ts';

/** The excerpts of a failure, with the values that a replay has read. Undefined if there was no such replay. */
export async function excerptsWithValues(
  failure: RunFailure,
  full: FullExplanation,
  replay: Replay,
): Promise<Excerpt[] | undefined> {
  const { run } = full.explanation;
  const files = new SourceFiles(replay.submission.folder, replay.submission.texts);
  // Excerpts without values tell which values they ask for.
  const asked: Execution[] = [];
  rootCauseOf(failure, files, full, (execution) => {
    asked.push(execution);
    return [];
  });
  const values = run instanceof SlicedRun ? await valuesAt(asked, run.sources.trace, replay) : undefined;
  return values && rootCauseOf(failure, files, full, values).excerpts;
}
