import { Chalk, type ChalkInstance } from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { asideLines } from '../asides.ts';
import { causeHeading, causeText, reachOf } from '../cause-text.ts';
import { type Cause, causesOf, lookAlikeOf } from '../causes.ts';
import { luckText, type NextStep, nextLines, tallyLine } from '../closing-lines.ts';
import { skippedPointsText } from '../costs.ts';
import type { PartReport, ReportDocument } from '../document.ts';
import type { ReportFormat } from '../format.ts';
import { pollingNote } from '../polling-note.ts';
import type { Terminal } from '../test-line.ts';
import { countVerdicts, outcomesOf, outcomesOfPart, type TestOutcome } from '../test-outcome.ts';
import { portsName, seedsText } from '../verdicts.ts';

/** The report for people: the parts, a line for each cause, and the one to fix first in full. */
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
}

/** So many warnings fit a screen, beside the one in full. */
const WARNINGS_MAX = 4;

/** A terminal scrolls, so the most important things come last. */
export function reportText(document: ReportDocument, paint: ChalkInstance, surroundings: Surroundings = {}): string {
  const { terminal, notes = [], changes = [], next = [] } = surroundings;
  const wrapped = (words: string) => wrapText('', words, terminal?.columns);
  const runs = document.parts.flatMap(({ tests }) => tests);
  const causes = causesOf(document);
  const hasOutput = causes[0]?.failure.rootCause?.hasOutput;
  const seedCount = seedsText(runs);
  return [
    document.parts.map((part) =>
      partSummary(part, paint, { columns: terminal?.columns, year: document.summary.verdicts?.year }),
    ),
    [...notes, ...(seedCount === undefined ? [] : [seedCount])].map(wrapped),
    pollingNote(document).map((line) => line.trimEnd()),
    runs.flatMap((run) => luckText(run, paint, terminal)),
    laterCauses(causes, paint, terminal?.columns),
    causes.slice(0, 1).map((cause) => causeText(cause, paint, terminal?.columns)),
    [
      ...changes.map(wrapped),
      ...(hasOutput ? [wrapped('That run has printed something; labs replay -v shows it.')] : []),
      ...skippedPointsText(outcomesOf(document)),
      ...nextLines(next, paint, terminal),
      tallyLine(document, paint),
    ],
  ]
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

/** A part's title and points, and a line for each kind of its tests. */
function partSummary(
  part: PartReport,
  paint: ChalkInstance,
  { columns, year }: Record<'columns' | 'year', number | undefined>,
): string {
  const outcomes = outcomesOfPart(part);
  const points = `${showNumber(part.earned)} of ${showNumber(part.points)} points`;
  const kinds = [
    { name: 'the handout’s own tests', own: outcomes.filter(({ shown }) => shown.suite === 'handout') },
    { name: `our ${portsName(year)}`, own: outcomes.filter(({ shown }) => shown.suite === 'course') },
    { name: 'stricter tests', own: outcomes.filter(({ shown }) => shown.suite === 'extra') },
    { name: 'tests', own: outcomes.filter(({ shown }) => shown.suite === undefined) },
  ].filter(({ own }) => own.length > 0);
  const figures = outcomes.flatMap(({ id, shown }) =>
    shown.figures === undefined || shown.skip ? [] : `${id}: ${shown.figures}`,
  );
  const lines = kinds.map(({ name, own }) => ({ own, text: `${name}: ${countsText(own)}` }));
  const folded = outcomes.every(({ verdict }) => verdict === 'passed')
    ? [{ own: outcomes, text: lines.map(({ text }) => text).join('; ') }]
    : lines;
  return [
    `${paint.bold(`${part.id}  ${part.title}`)}   ${paint.dim(points)}`,
    ...folded.map(({ own, text }) => wrapText(`  ${markOf(own, paint)} `, text, columns, 4)),
    ...figures.map((text) => paint.dim(wrapText('    ', text, columns))),
    ...asideLines(part.tests).map((text) => paint.yellow(wrapText('    ', text, columns))),
  ].join('\n');
}

function countsText(outcomes: readonly TestOutcome[]): string {
  const { passed, undecided, skipped } = countVerdicts(outcomes);
  const further = outcomes.filter(({ isFurtherFailure }) => isFurtherFailure).length;
  return [
    `${passed} of ${outcomes.length} pass`,
    further > 0 && `${further} ${further === 1 ? 'fails' : 'fail'} only our stricter checks`,
    undecided > 0 && `${undecided} could not be judged`,
    skipped > 0 && `${skipped} skipped`,
  ]
    .filter(Boolean)
    .join('; ');
}

function markOf(outcomes: readonly TestOutcome[], paint: ChalkInstance): string {
  const { failed, undecided, skipped } = countVerdicts(outcomes);
  if (failed + undecided > 0) return paint.red('✗');
  return skipped > 0 ? paint.dim('–') : paint.green('✓');
}
