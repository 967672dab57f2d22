import type { ChalkInstance } from 'chalk';
import { fitScreen, type Paragraph } from '../base/fit-screen.ts';
import { showNumber } from '../base/show-number.ts';
import { rowsOf, wrapText } from '../base/wrap-text.ts';
import { causeHeading, causeParagraphs, fitCause, reachOf } from './cause-text.ts';
import type { Cause } from './causes.ts';
import {
  type Closing,
  isExplainable,
  lacksScore,
  nextLines,
  otherCauses,
  stopLines,
  tallyLine,
  whole,
} from './closing-lines.ts';
import type { PartReport, ReportDocument } from './document.ts';
import { partHeading } from './formats/list.ts';
import { judge } from './judgement.ts';
import { markOf, markText } from './mark.ts';
import { otherPointsText, outcomesOf, skippedPointsText } from './test-outcome.ts';
import { VERDICT_MARKS, type VerdictLine, verdictLines } from './verdict-lines.ts';

/** The room for `   123.4 s`. */
const TIME_CHARS = 11;

/** The first cause and the verdicts. In a terminal they fit the window, together with the prompt. */
export function lastScreen(
  document: ReportDocument,
  causes: readonly Cause[],
  paint: ChalkInstance,
  surroundings: Closing,
): string[] {
  const { terminal } = surroundings;
  const { columns, rows } = terminal ?? {};
  const [first] = causes;
  const closing = (surroundings.hasStopped ? stopLines : closingParagraphs)(document, causes, paint, surroundings);
  if (first === undefined) return fitScreen(closing, { rows: Number.POSITIVE_INFINITY, columns });
  const all = [
    ...causeParagraphs(first, { paint, columns, namesTests: !surroundings.hasStopped }),
    ...(terminal === undefined ? otherHeadings(causes, paint, surroundings) : []),
    blank(1),
    ...closing,
  ];
  if (rows === undefined) return fitScreen(all, { rows: Number.POSITIVE_INFINITY, columns });
  // The command's time follows the last line, and may need a row of its own.
  const last = wrapText('', closing.at(-1)?.text ?? '', columns).replace(/.*\n/s, '');
  const room =
    rows - 1 - (surroundings.rowsBelow ?? 0) - (rowsOf(last + ' '.repeat(TIME_CHARS), columns) - rowsOf(last, columns));
  const essential = all.filter(({ rank, isWhole }) => rank === 'verdict' && !isWhole);
  const share = Math.max(1, Math.floor(room / essential.length));
  for (const each of essential) each.rowsMax = Math.min(each.rowsMax ?? share, share);
  return fitCause(all, room, columns);
}

/** An editor or a CI job reads a pipe, and finds the places of the other causes in their headings. A terminal only counts them. */
function otherHeadings(causes: readonly Cause[], paint: ChalkInstance, surroundings: Closing): Paragraph[] {
  const lines = causes.slice(1).map((cause, at) => {
    const command = isExplainable(cause, surroundings) ? `; labs explain ${at + 2}` : '';
    return causeHeading(cause, paint, `${reachOf(cause)}${command}`);
  });
  return lines.length === 0 ? [] : [blank(1), ...['labs also found:', ...lines].map(whole)];
}

/** Everything below the first cause. Only the verdicts are essential. */
function closingParagraphs(
  document: ReportDocument,
  causes: readonly Cause[],
  paint: ChalkInstance,
  surroundings: Closing,
): Paragraph[] {
  const { terminal, changes = [], next = [] } = surroundings;
  const { parts } = document;
  const optional = (text: string, order: number): Paragraph => ({ head: '', text, rank: 'proof', order, rowsMax: 4 });
  const points = [...skippedPointsText(outcomesOf(document)), ...otherPointsText(judge(document).tests)];
  return [
    optional(summaryHeading(parts, paint), 6),
    ...verdictLines(parts, causes, causes[0]).flatMap((line) => verdictParagraphs(line, paint)),
    ...(terminal === undefined ? [] : otherCauses(causes, surroundings).map((line) => whole(`  ${line}`))),
    blank(7),
    ...changes.map((line) => optional(line, 3)),
    ...points.map((line) => optional(line, 9)),
    ...[...nextLines(next, paint, terminal), tallyLine(document, paint, terminal)].map(whole),
  ];
}

function blank(order: number): Paragraph {
  return { head: '', text: '', rank: 'proof', order };
}

/** The title and the points of one part or of all. */
export function summaryHeading(parts: readonly PartReport[], paint: ChalkInstance): string {
  const [first] = parts;
  const heading = first && parts.length === 1 ? partHeading(first, paint) : paint.bold('All parts together');
  if (lacksScore(parts)) return heading;
  return `${heading}   ${paint.dim(markText(markOf(parts), showNumber))}`;
}

export function verdictParagraphs({ state, text, details }: VerdictLine, paint: ChalkInstance): Paragraph[] {
  const colour = { passed: paint.green, failed: paint.red, open: paint.dim }[state];
  return [
    { head: `  ${colour(VERDICT_MARKS[state])} `, text, rank: 'verdict' },
    ...details.map(
      (detail, at): Paragraph => ({ head: '    ', text: detail, indent: 6, rank: 'proof', order: 6 + at }),
    ),
  ];
}
