import { Chalk, type ChalkInstance } from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { asideLines } from '../asides.ts';
import { causeHeading, causeText, reachOf } from '../cause-text.ts';
import { type Cause, causesOf, lookAlikeOf } from '../causes.ts';
import { luckText, type NextStep, nextLines, tallyLine } from '../closing-lines.ts';
import { otherPointsText, skippedPointsText } from '../costs.ts';
import type { PartReport, ReportDocument } from '../document.ts';
import type { ReportFormat } from '../format.ts';
import { judge } from '../judgement.ts';
import { sumPoints } from '../points.ts';
import { pollingNote } from '../polling-note.ts';
import { stopLines } from '../stop-lines.ts';
import type { Terminal } from '../test-line.ts';
import { outcomesOf } from '../test-outcome.ts';
import { VERDICT_MARKS, type VerdictLine, verdictLines } from '../verdict-lines.ts';
import { partHeading } from './list.ts';

/** The report for people: a line for each cause, the one to fix first in full, and the verdicts. */
export const text: ReportFormat = {
  name: 'text',
  render: (document) => `${reportText(document, new Chalk({ level: 0 }))}\n`,
};

/** The things that only the command knows which has made a report. */
export interface Surroundings {
  terminal?: Terminal | undefined;
  /** Sentences about the command. */
  notes?: readonly string[];
  /** Lines about the changes since the last command. */
  changes?: readonly string[];
  next?: readonly NextStep[];
  /** True if the command has stopped early, in a terminal. */
  hasStopped?: boolean;
}

/** At most this many warnings fit a screen, beside the one in full. */
const WARNINGS_MAX = 4;

/** A terminal scrolls, so the most important things come last. They are shortened if the first error would leave the window. */
export function reportText(document: ReportDocument, paint: ChalkInstance, surroundings: Surroundings = {}): string {
  const { terminal, notes = [], changes = [], next = [], hasStopped } = surroundings;
  const wrapped = (words: string) => wrapText('', words, terminal?.columns);
  const { parts } = document;
  const runs = parts.flatMap(({ tests }) => tests);
  const causes = causesOf(document);
  const hasOutput = causes[0]?.failure.rootCause?.hasOutput;
  const closing = [
    ...changes.map(wrapped),
    ...(hasOutput ? [wrapped('That run has printed something; labs replay -v shows it.')] : []),
    ...[...skippedPointsText(outcomesOf(document)), ...otherPointsText(judge(document).tests)].map(wrapped),
    ...nextLines(next, paint, terminal),
    tallyLine(document, paint),
  ];
  const lastScreen = (isBrief: boolean) => [
    causes.slice(0, 1).map((cause) => causeText(cause, paint, terminal?.columns, { isBrief })),
    ...(hasStopped
      ? [stopLines(document, causes, paint, surroundings)]
      : [[summaryOf(parts, causes, paint, terminal?.columns, isBrief)], closing]),
  ];
  const whole = paragraphsText(lastScreen(false));
  // The prompt takes a row, too.
  const fits = terminal?.rows === undefined || whole.split('\n').length < terminal.rows;
  return paragraphsText([
    parts.length > 1 && !hasStopped ? parts.map((part) => summaryOf([part], causes, paint, terminal?.columns)) : [],
    figuresOf(document).map((line) => paint.dim(wrapped(line))),
    asideLines(runs).map((line) => paint.yellow(wrapped(line))),
    notes.map(wrapped),
    pollingNote(document).map((line) => line.trimEnd()),
    runs.flatMap((run) => luckText(run, paint, terminal)),
    laterCauses(causes, paint, terminal?.columns),
    fits ? [whole] : lastScreen(true).flat(),
  ]);
}

function paragraphsText(paragraphs: readonly (readonly string[])[]): string {
  return paragraphs
    .filter(({ length }) => length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

/** A line for each cause but the first, the least urgent at the top. @param columns absent for an editor or a file, which have room. */
function laterCauses(causes: readonly Cause[], paint: ChalkInstance, columns: number | undefined): string[] {
  const errors = causes.filter(({ severity }) => severity === 'error').length;
  const shown = columns === undefined ? causes : causes.slice(0, errors + WARNINGS_MAX);
  const lines = shown.slice(1).map((cause, place) => {
    const alike = lookAlikeOf(cause, causes);
    const doubt = alike
      ? `perhaps the same bug as ${alike === causes[0] ? 'the error shown in full' : `number ${causes.indexOf(alike) + 1}`}`
      : [];
    const command = cause.run.realClock === undefined ? `labs explain ${place + 2}` : [];
    const aside = [reachOf(cause) ?? [], doubt, command].flat().join('; ');
    return causeHeading(cause, paint, columns, `(${aside})`);
  });
  const left = causes.length - shown.length;
  const more = `and ${left} more ${left === 1 ? 'warning' : 'warnings'}; --reporter list shows all`;
  return [...lines, ...(left === 0 ? [] : [paint.dim(more)])].reverse();
}

/** The title and the points of one part or of all, and their two verdicts. */
function summaryOf(
  parts: readonly PartReport[],
  causes: readonly Cause[],
  paint: ChalkInstance,
  columns?: number,
  isBrief?: boolean,
): string {
  const sum = (key: 'earned' | 'points') => showNumber(sumPoints(parts.map((part) => part[key])));
  const [first] = parts;
  const heading = first && parts.length === 1 ? partHeading(first, paint) : paint.bold('All parts together');
  return [
    `${heading}   ${paint.dim(`${sum('earned')} of ${sum('points')} points`)}`,
    ...verdictLines(parts, causes, { isBrief, shown: causes[0] }).map((line) => verdictText(line, paint, columns)),
  ].join('\n');
}

function figuresOf(document: ReportDocument): string[] {
  return outcomesOf(document).flatMap(({ id, shown }) =>
    shown.figures === undefined || shown.skip ? [] : `${id}: ${shown.figures}`,
  );
}

function verdictText({ state, text, details }: VerdictLine, paint: ChalkInstance, columns?: number): string {
  const colour = { passed: paint.green, failed: paint.red, open: paint.dim }[state];
  return [
    wrapText(`  ${colour(VERDICT_MARKS[state])} `, text, columns, 4),
    ...details.map((detail) => wrapText('    ', detail, columns, 6)),
  ].join('\n');
}

/**
 * The answers that are known while tests still run: the verdicts so far, and the first error.
 *
 * @param explainedId the test whose failure has its cause.
 */
export function textSoFar(
  document: ReportDocument,
  paint: ChalkInstance,
  { columns, explainedId }: { columns: number | undefined; explainedId: string | undefined },
): string {
  const errors = causesOf(document).filter((cause) => cause.severity === 'error');
  const first = errors.filter(({ outcomes }) => outcomes.some(({ id }) => id === explainedId)).slice(0, 1);
  const parts = document.parts.flatMap((part) => {
    const lines = verdictLines([part], first, { shown: first[0] }).map((line) => verdictText(line, paint, columns));
    return lines.length === 0 ? [] : [partHeading(part, paint), ...lines];
  });
  // Nobody knows yet which tests it fails, and what that costs.
  const error = first.map((cause) => causeText({ ...cause, outcomes: [] }, paint, columns));
  return [...error, parts.join('\n')].filter(Boolean).join('\n\n');
}
