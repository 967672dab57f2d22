import type { ChalkInstance } from 'chalk';
import { shownLine } from '../base/shown-text.ts';
import { wrapText } from '../base/wrap-text.ts';
import type { QuotedLine } from '../labs/lab-test/root-cause.ts';
import { type Cause, sentenceOf } from './causes.ts';
import { costText } from './costs.ts';
import { FINDING_WORDS } from './findings.ts';
import type { TestOutcome } from './test-outcome.ts';

/** Width of a row's name with the spaces around it. */
const ROW_INDENT = 12;
/** Lines of one row. `labs replay` prints all. */
const ROW_LINES_MAX = 4;

/** `raft.go:41:2: error: …`, as a compiler writes it. The line is never broken, because editors read it. */
export function causeHeading(cause: Cause, paint: ChalkInstance): string {
  const [first] = cause.failure.rootCause?.lines ?? [];
  const place = first === undefined ? '' : paint.bold(`${first.file}:${first.line}:${first.column}: `);
  const colour = cause.severity === 'error' ? paint.red : paint.yellow;
  return `${place}${colour.bold(`${cause.severity}:`)} ${shownLine(sentenceOf(cause), 240)}`;
}

/** A cause with its source lines, the rule, and what it costs. */
export function causeText(cause: Cause, paint: ChalkInstance, columns?: number): string {
  const { rootCause, kind, message, expected, actual, conditions, layer, hint } = cause.failure;
  const isKnown = rootCause?.mistake !== undefined;
  const rows = Object.entries({
    result: isKnown ? message : undefined,
    // Nobody needs to be told that code should not crash, hang or race.
    expected: isKnown || kind === 'crash' || kind === 'build' || cause.failure.stack.length > 0 ? undefined : expected,
    actual: isKnown ? undefined : actual,
    when: conditions,
    layer,
    hint: isKnown ? rootCause.rule : hint,
    ...(cause.severity === 'error'
      ? { fails: failsText(cause.outcomes) }
      : { points: `none are lost: ${FINDING_WORDS[cause.failure.reason].excuse}` }),
  }).flatMap(([name, text]) => {
    if (text === undefined || text === '') return [];
    const lines = wrapText(`  ${paint.dim(name.padEnd(ROW_INDENT - 2))}`, text, columns, ROW_INDENT).split('\n');
    const isCut = name === 'actual' && kind !== 'build' && lines.length > ROW_LINES_MAX;
    return isCut ? [...lines.slice(0, ROW_LINES_MAX - 1), `${' '.repeat(ROW_INDENT)}…`] : lines;
  });
  return [causeHeading(cause, paint), ...sourceLines(rootCause?.lines ?? [], paint, columns), ...rows].join('\n');
}

/** The lines in the order of their files, with a mark at the likeliest. */
function sourceLines(lines: readonly QuotedLine[], paint: ChalkInstance, columns = Number.POSITIVE_INFINITY): string[] {
  const [first] = lines;
  const files = lines.map(({ file }) => file);
  const placeOf = ({ file, line }: QuotedLine) =>
    file === first?.file ? `${line}` : `${file.replace(/.*[/\\]/, '')} ${line}`;
  const width = Math.max(ROW_INDENT - 5, ...lines.map((each) => placeOf(each).length));
  return lines
    .toSorted((a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line)
    .map((each) => {
      const head = `${each === first && lines.length > 1 ? '>' : ' '} ${placeOf(each).padStart(width)} │ `;
      const note = each.note === undefined ? '' : `  → ${each.note}`;
      const room = Math.max(20, columns - head.length - note.length);
      const text = each.text.length > room ? `${each.text.slice(0, room - 1)}…` : each.text;
      return `${paint.dim(head)}${text}${paint.cyan(note)}`;
    });
}

/** `TestBackup3B and 4 more tests, which costs 8 points` */
function failsText(outcomes: readonly TestOutcome[]): string {
  const [first] = outcomes;
  if (first === undefined) return '';
  const { id, shown, passed, failedSeeds } = first;
  const some = passed > 0 ? ` (${failedSeeds.length} of ${passed + failedSeeds.length} runs)` : '';
  const more = outcomes.length > 1 ? ` and ${testsText(outcomes.length - 1, 'more ')}` : '';
  const isSpared =
    shown.suite !== undefined && outcomes.every((each) => each.isFurtherFailure || each.shown.suite === 'extra');
  const spared = isSpared ? '; the course’s tester has no such check' : '';
  return `${shown.goName ?? id}${some}${more}; ${costText(outcomes)}${spared}`;
}

export function testsText(count: number, kind = ''): string {
  return `${count} ${kind}${count === 1 ? 'test' : 'tests'}`;
}
