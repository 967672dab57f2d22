import { describeValue, type Excerpt } from '../../testkit/lab-test/excerpt.ts';
import type { FactTable, ProvedPlace, RootCause } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { executionOf, type ValuesAt } from '../excerpts/passage.ts';
import { valuesOfLine } from '../excerpts/values-of-line.ts';
import type { FullExplanation } from '../explain/explain-run.ts';
import { besideStall } from '../explain/stall-of.ts';
import type { SourceFiles } from '../own-code/source-files.ts';
import { SlicedRun } from '../slice/sliced-run.ts';
import { GUESSES_MAX, type Guess, isSameLine, type Line, type Suspect } from '../slice/suspect.ts';
import { rootCauseOf } from './root-cause-of.ts';

/** The code in `labs explain` and on a run's page: the excerpts of every report, and then further guesses. */
export interface ShownCode {
  cause: RootCause;
  /** The wrong step in words. */
  mistake: string | undefined;
  /** These have their paths in the submission, because a page outlives the working directory. */
  place: ProvedPlace | undefined;
  excerpts: readonly Excerpt[];
  table?: FactTable | undefined;
  guesses: readonly Guess[];
}

export interface CodeOptions {
  valuesAt?: ValuesAt | undefined;
  /** The value of `--lines`, which leaves no suspect out. */
  lines?: number | undefined;
}

/** @param full undefined for a run that could not be recorded or read. */
export function shownCode(
  failure: RunFailure,
  files: SourceFiles,
  full: FullExplanation | undefined,
  { valuesAt = () => [], lines }: CodeOptions = {},
): ShownCode {
  const cause = rootCauseOf(failure, files, full, { valuesAt, hasAllGuesses: true });
  const excerpts = (cause.excerpts ?? []).map((each) => files.withName(each));
  const place = cause.place && files.withName(cause.place);
  const ofReport = { cause, mistake: cause.mistake?.step, place, excerpts, table: cause.table };
  if (full === undefined) return { ...ofReport, guesses: [] };
  // A table and its lines were seen, and need the room.
  if (cause.table?.position === 0 && excerpts.length > 1 && excerpts[0]?.certainty !== 'guess' && lines === undefined)
    return { ...ofReport, guesses: [] };
  // Without a known mistake, a window has room for the second excerpt, too.
  const quoted = [...leadingLines(excerpts), ...subjectsIn(cause.mistake ? [] : excerpts.slice(1, 2))];
  const suspects = lines === undefined ? furtherSuspects(full, quoted) : full.suspects.slice(0, lines);
  return { ...ofReport, guesses: suspects.map((each) => guessOf(each, full, valuesAt)) };
}

/** The lines that some excerpts are about. */
export function subjectsIn(excerpts: readonly Excerpt[]): Line[] {
  return excerpts.flatMap(({ file, lines }) =>
    lines.flatMap(({ line, isSubject }) => (isSubject ? { file, line } : [])),
  );
}

/**
 * The same for the first excerpt and its helpers. A small window may have no room for the others, or for a guess that
 * another observation has pushed back.
 */
export function leadingLines(excerpts: readonly Excerpt[]): Line[] {
  const isGuess = (at: number) => excerpts[at]?.certainty === 'guess';
  const isLateGuess = (at: number) => at > 1 && isGuess(at) && !isGuess(at - 1);
  const isLeading = ({ lead }: Excerpt, at: number) => at === 0 || (lead === undefined && !isLateGuess(at));
  return subjectsIn(excerpts.slice(0, GUESSES_MAX).filter(isLeading));
}

/** The first suspects, unless an excerpt or the history shows them already. */
function furtherSuspects({ suspects, history, stall }: FullExplanation, quoted: readonly Line[]): Suspect[] {
  // A finding says more than a row of the history.
  const isInHistory = (each: Suspect) =>
    each.note === undefined && history?.rows.some((row) => isSameLine(row.place, each));
  const first = suspects.filter((each) => !isInHistory(each)).slice(0, GUESSES_MAX);
  return besideStall(first, stall).filter((each) => !quoted.some((line) => isSameLine(line, each)));
}

function guessOf(suspect: Suspect, { explanation: { run, keyEvents } }: FullExplanation, valuesAt: ValuesAt): Guess {
  const trace = run instanceof SlicedRun ? run.sources.trace : undefined;
  const execution = trace && executionOf(trace, suspect);
  const values = execution
    ? valuesOfLine(
        { ...suspect, isSubject: true },
        { execution, isExact: trace.ranOnce(execution) },
        { trace, valuesAt },
      )
    : [];
  const mistake = keyEvents.findLast(({ role }) => role === 'mistake');
  const when = suspect.event > (mistake ?? suspect).event ? `later, in #${suspect.event}: ` : '';
  return { ...suspect, values: values.length === 0 ? '' : when + values.map(describeValue).join(', ') };
}
