import { Chalk } from 'chalk';
import { fitScreen, type Paragraph } from '../base/fit-screen.ts';
import type { Excerpt } from '../testkit/lab-test/excerpt.ts';
import type { FailureReport } from './document.ts';
import { type ExcerptSetting, excerptParagraphs, LAST_START } from './excerpt-paragraphs.ts';

/** Without a window, a view gets about the lines that a large one has room for. */
const UNFITTED_ORDER_MAX = LAST_START + 1.5;
const PLAIN = new Chalk({ level: 0 });
/** An autograder's page has about this much room beside the name of a row. */
const PLAIN_COLUMNS = 100;

/** The source that every report of a failure quotes. */
export function excerptsIn({ kind, rootCause }: FailureReport): Excerpt[] {
  // The output of a compiler names all its lines.
  if (kind === 'build' || rootCause === undefined) return [];
  // A report of an earlier release has only single lines.
  return (
    rootCause.excerpts ??
    rootCause.lines.flatMap(({ file, line, text, note, isGuess }) =>
      isGuess ? [] : { file, line, lines: [{ line, text, isSubject: true, ...(note && { note }) }] },
    )
  );
}

/** The same as paragraphs. `isFitted` is false to leave out the lines that only a tall window shows. */
export function codeParagraphs(
  failure: FailureReport,
  { isFitted, ...setting }: Omit<ExcerptSetting, 'isMistakeKnown'> & { isFitted: boolean },
): Paragraph[] {
  const { mistake, place } = failure.rootCause ?? {};
  const all = excerptParagraphs(excerptsIn(failure), {
    ...setting,
    isMistakeKnown: mistake !== undefined && place !== undefined,
  });
  return all.filter((each) => isFitted || isNear(each, all));
}

/** The same as plain text, for a view whose heading may have no place. */
export function codeText(failure: FailureReport, columns: number = PLAIN_COLUMNS): string {
  const place = failure.rootCause?.place;
  const paragraphs = codeParagraphs(failure, { paint: PLAIN, columns, place, titlesAll: true, isFitted: false });
  return fitScreen(paragraphs, { rows: Number.POSITIVE_INFINITY, columns }).filter(Boolean).join('\n');
}

/** A title has no order of its own, and stays with its main line. */
function isNear(paragraph: Paragraph, all: readonly Paragraph[]): boolean {
  const { order } = paragraph;
  return order === undefined
    ? all.some((each) => each.under === paragraph && isNear(each, all))
    : order <= UNFITTED_ORDER_MAX;
}
