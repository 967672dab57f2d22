import { resolve } from 'node:path';
import type { FullExplanation } from '../failures/explain/explain-run.ts';
import { rootCauseOf } from '../failures/explain/root-cause-of.ts';
import { SourceFiles } from '../failures/own-code/source-files.ts';
import { GUESSES_MAX, type Suspect } from '../failures/slice/suspect.ts';
import type { Replay } from './replay.ts';
import { withLocals } from './with-locals.ts';

/** The lines that the page of a run quotes, with their local variables: its guesses and its proved line. */
export async function localsOfPage(full: FullExplanation | undefined, replay: Replay): Promise<readonly Suspect[]> {
  if (!full?.failure) return [];
  const { failure, suspects, explanation } = full;
  const files = new SourceFiles(replay.submission.folder, replay.submission.texts);
  const { place } = rootCauseOf(failure, files, full);
  const file = place && !place.function ? files.at(resolve(place.file))?.name : undefined;
  const lines = suspects.slice(0, GUESSES_MAX);
  if (place !== undefined && file !== undefined) {
    const [{ line }, event] = [place, explanation.decisiveEvents[0] ?? failure.event];
    lines.push(
      suspects.find((each) => each.file === file && each.line === line) ?? { file, line, event, text: '', values: [] },
    );
  }
  return withLocals(lines, replay);
}
