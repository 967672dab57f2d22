import type { ChalkInstance } from 'chalk';
import stringWidth from 'string-width';
import { cutTo, wrapText } from '../base/wrap-text.ts';
import type { ExcerptLine, ExpressionValue } from '../testkit/lab-test/excerpt.ts';

/** The way in which a line of source is drawn. */
export interface CodeStyle {
  paint: ChalkInstance;
  /** The columns to the right of the line numbers. */
  room: number;
  /** True for the line in a heading. */
  isPlace: boolean;
  /** True for the main line of an excerpt, whose values always stand below it. */
  isMain: boolean;
}

const CODE_ROWS_MAX = 3;
const VALUE_ROWS_MAX = 2;

/** The rows of a line with its note, and those of its values unless they fit beside it. A line that has not run gets one row. */
export function codeRows(line: ExcerptLine, style: CodeStyle): { code: string[]; values: string[] } {
  const { paint, room, isMain } = style;
  const { text, note, values = [], isSubject, hasRun } = line;
  const colour = isSubject ? paint.bold : hasRun ? String : paint.dim;
  const indentation = text.slice(0, Math.min(text.length - text.trimStart().length, room >> 1));
  const rows = within(indentation, text.trimStart(), room, isSubject || hasRun ? CODE_ROWS_MAX : 1);
  const last = rows.at(-1) ?? '';
  const fits = (words: string) => stringWidth(`${last}  ${words}`) <= room;
  const noted = note === undefined ? '' : `→ ${note}`;
  const all = values.length === 0 ? noted : `${noted === '' ? '→' : `${noted}:`} ${listOf(values)}`;
  const code = rows.map((row) => colour(row));
  const beside = (words: string) =>
    words === '' ? code : [...code.slice(0, -1), `${code.at(-1)}  ${paint.cyan(words)}`];
  const below = (words: string, tint = paint.cyan) =>
    within(indentation, words, room, VALUE_ROWS_MAX).map((row) => tint(row));
  if (all === '' || (fits(all) && !(isMain && values.length > 0))) return { code: beside(all), values: [] };
  if (noted !== '' && !fits(noted))
    return isSubject ? { code: [...code, ...below(all)], values: [] } : { code, values: below(all) };
  const tint = style.isPlace ? paint.red : paint.cyan;
  const label = labelUnder(last, values, style);
  return { code: beside(noted), values: label === undefined ? below(listOf(values), tint) : [tint(label)] };
}

/** `──── 0, with peer = 4`, under the first expression. Undefined if the row lacks it, or if not all values fit. */
function labelUnder(row: string, values: readonly ExpressionValue[], { room, isPlace }: CodeStyle): string | undefined {
  const [first, ...others] = values;
  const at = first ? positionOf(first.expression, row) : -1;
  if (first === undefined || at < 0) return undefined;
  const underline =
    ' '.repeat(stringWidth(row.slice(0, at))) + (isPlace ? '^' : '─').repeat(stringWidth(first.expression));
  const label = `${underline} ${first.isAssigned ? 'becomes ' : ''}${first.value}${others.length > 0 ? `${others.some(isComparison) ? ';' : ', with'} ${listOf(others)}` : ''}`;
  return stringWidth(label) <= room ? label : undefined;
}

/** Finds an expression as a whole: `term` is neither in `args.term` nor in `terms`. */
function positionOf(expression: string, row: string): number {
  for (let at = row.indexOf(expression); at >= 0; at = row.indexOf(expression, at + 1))
    if (!/[\w.$#]/.test(row[at - 1] ?? '') && !/[\w$]/.test(row[at + expression.length] ?? '')) return at;
  return -1;
}

function isComparison({ expression }: ExpressionValue): boolean {
  return / [=!<>]/.test(expression);
}

function listOf(values: readonly ExpressionValue[]): string {
  const verbOf = (each: ExpressionValue) => (each.isAssigned ? 'becomes' : isComparison(each) ? 'is' : '=');
  return values.map((each) => `${each.expression} ${verbOf(each)} ${each.value}`).join(', ');
}

/** A text in at most so many rows. Whatever is left out gets a mark. */
function within(indentation: string, text: string, room: number, rowsMax: number): string[] {
  const whole = indentation + text;
  const indent = indentation.length + 4;
  const rows =
    rowsMax === 1 || stringWidth(whole) <= room ? [whole] : wrapText(indentation, text, room, indent).split('\n');
  return rows.slice(0, rowsMax).map((row, at) => {
    const isCut = stringWidth(row) > room || (at === rowsMax - 1 && rows.length > rowsMax);
    return isCut ? `${cutTo(row, room - 1)}…` : row;
  });
}
