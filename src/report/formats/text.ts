import { Chalk, type ChalkInstance } from 'chalk';
import { wrapText } from '../../base/wrap-text.ts';
import { causeHeading, causeText, reachOf } from '../cause-text.ts';
import { type Cause, causesOf } from '../causes.ts';
import { luckText, type NextStep, nextLines, tallyLine } from '../closing-lines.ts';
import { skippedPointsText } from '../costs.ts';
import type { ReportDocument } from '../document.ts';
import type { ReportFormat } from '../format.ts';
import { partSummary } from '../part-summary.ts';
import { pollingNote } from '../polling-note.ts';
import type { Terminal } from '../test-line.ts';
import { outcomesOf } from '../test-outcome.ts';
import { chanceText } from '../verdicts.ts';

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
  const chance = chanceText(runs);
  return [
    document.parts.map((part) => partSummary(part, paint, terminal?.columns)),
    [...notes, ...(chance === undefined ? [] : [chance])].map(wrapped),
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
    const aside = [reachOf(cause) ?? [], `labs explain ${place + 2}`].flat().join('; ');
    return causeHeading(cause, paint, columns, `(${aside})`);
  });
  const left = causes.length - shown.length;
  const more = `and ${left} more ${left === 1 ? 'warning' : 'warnings'}; --reporter list shows all`;
  return [...lines, ...(left === 0 ? [] : [paint.dim(more)])].reverse();
}
