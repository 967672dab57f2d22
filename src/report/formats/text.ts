import type { ChalkInstance } from 'chalk';
import { fitScreen } from '../../base/fit-screen.ts';
import { rowsOf, wrapText } from '../../base/wrap-text.ts';
import { asideLines } from '../asides.ts';
import { causeText } from '../cause-text.ts';
import { type Cause, causesOf } from '../causes.ts';
import { type Closing, luckText } from '../closing-lines.ts';
import type { PartReport, ReportDocument } from '../document.ts';
import type { ReportFormat } from '../format.ts';
import { lastScreen, summaryHeading, verdictParagraphs } from '../last-screen.ts';
import { measuresOf, showMeasure } from '../measures.ts';
import { pollingNote } from '../polling-note.ts';
import { PLAIN } from '../quoted-code.ts';
import { outcomesOf } from '../test-outcome.ts';
import { verdictLines } from '../verdict-lines.ts';
import { partHeading } from './list.ts';

/** The report for people: the error to fix first, and the verdicts. */
export const text: ReportFormat = {
  name: 'text',
  render: (document) => `${reportText(document, PLAIN)}\n`,
};

/** A terminal scrolls, so the most important things come last. */
export function reportText(document: ReportDocument, paint: ChalkInstance, surroundings: Closing = {}): string {
  const { terminal, notes = [], hasStopped } = surroundings;
  const wrapped = (words: string) => wrapText('', words, terminal?.columns);
  const { parts } = document;
  const runs = parts.flatMap(({ tests }) => tests);
  const causes = causesOf(document);
  return paragraphsText([
    parts.length > 1 && !hasStopped
      ? parts.flatMap((part) => [summaryHeading([part], paint), ...verdictsOf(part, causes, paint, terminal?.columns)])
      : [],
    figuresOf(document).map((line) => paint.dim(wrapped(line))),
    asideLines(runs).map((line) => paint.yellow(wrapped(line))),
    notes.map(wrapped),
    pollingNote(document).map((line) => line.trimEnd()),
    runs.flatMap((run) => luckText(run, paint, terminal)),
    lastScreen(document, causes, paint, surroundings),
  ]);
}

function paragraphsText(paragraphs: readonly (readonly string[])[]): string {
  return paragraphs
    .filter(({ length }) => length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function figuresOf(document: ReportDocument): string[] {
  const figures = outcomesOf(document).flatMap(({ id, shown }) =>
    shown.figures === undefined || shown.skip ? [] : `${id}: ${shown.figures}`,
  );
  return [...figures, ...measuresOf(document).map((each) => `${each.test}: ${each.name}: ${showMeasure(each)}`)];
}

function verdictsOf(part: PartReport, causes: readonly Cause[], paint: ChalkInstance, columns?: number): string[] {
  const paragraphs = verdictLines([part], causes, causes[0]).flatMap((line) => verdictParagraphs(line, paint));
  return fitScreen(paragraphs, { rows: Number.POSITIVE_INFINITY, columns });
}

/**
 * The answers that are known while tests still run: the verdicts so far, and the first error.
 *
 * @param explainedId the test whose failure has its cause.
 * @param verdicts the same document without a failure whose verdict is still open.
 */
export function textSoFar(
  document: ReportDocument,
  paint: ChalkInstance,
  {
    columns,
    rows,
    explainedId,
    verdicts = document,
  }: { columns: number | undefined; rows: number; explainedId: string | undefined; verdicts?: ReportDocument },
): string {
  const errors = causesOf(document).filter((cause) => cause.severity === 'error');
  const explained = errors.filter(({ outcomes }) => outcomes.some(({ id }) => id === explainedId));
  const first = [...explained, ...errors].slice(0, 1);
  const parts = verdicts.parts.flatMap((part) => {
    const lines = verdictsOf(part, first, paint, columns);
    return lines.length === 0 ? [] : [partHeading(part, paint), ...lines];
  });
  const room = rows - rowsOf(parts.join('\n'), columns) - 1;
  // Nobody knows yet which tests it fails, and what that costs.
  const error = first.map((cause) => causeText({ ...cause, outcomes: [] }, { paint, columns }, room));
  return [...error, parts.join('\n')].filter(Boolean).join('\n\n');
}
