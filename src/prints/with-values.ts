import type { ValuesAt } from '../failures/excerpts/passage.ts';
import type { FullExplanation } from '../failures/explain/explain-run.ts';
import type { Examined } from '../failures/explain/kept-explanations.ts';
import { rootCauseOf } from '../failures/explain/root-cause-of.ts';
import { SourceFiles } from '../failures/own-code/source-files.ts';
import { SlicedRun } from '../failures/slice/sliced-run.ts';
import type { Execution } from '../failures/slice/trace.ts';
import type { Excerpt } from '../testkit/lab-test/excerpt.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import type { Replay } from './replay.ts';
import { valuesAt } from './values-at.ts';

/**
 * Quotes code with the values that a replay has read. Undefined if there was no such replay.
 *
 * @param quote is called twice. The first call only tells which values it asks for.
 */
export async function withValues<Quoted>(
  { explanation: { run } }: FullExplanation,
  replay: Replay,
  quote: (valuesAt: ValuesAt) => Quoted,
): Promise<Quoted | undefined> {
  if (!(run instanceof SlicedRun)) return undefined;
  const asked: Execution[] = [];
  quote((execution) => {
    asked.push(execution);
    return [];
  });
  const values = await valuesAt(asked, run.sources.trace, replay);
  return values && quote(values);
}

/** The excerpts of a failure's cause, with values. */
export function excerptsWithValuesOf(
  failure: RunFailure,
  { full, run }: Examined,
  { submission, play }: Pick<Replay, 'submission' | 'play'>,
): Promise<Excerpt[] | undefined> {
  const replay = { run, record: full.explanation.run.record, submission, sources: full.code?.code.sources, play };
  const files = new SourceFiles(submission.folder, submission.texts);
  return withValues(full, replay, (valuesAt) => rootCauseOf(failure, files, full, { valuesAt }).excerpts);
}
