import type { ChalkInstance } from 'chalk';
import { textWidth } from '../base/text-width.ts';
import { cutTo, wrapText } from '../base/wrap-text.ts';
import { describeValue, type ExcerptLine, type ExpressionValue } from '../testkit/lab-test/excerpt.ts';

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

const VALUE_ROWS_MAX = 2;

/** The rows of a line with its note, and those of its values unless they fit beside it. Nothing is cut in the middle. */
export function codeRows(line: ExcerptLine, style: CodeStyle): { code: string[]; values: string[] } {
  const { paint, room, isMain } = style;
  const { text, note, values: read = [], isSubject, hasRun } = line;
  const colour = isSubject ? paint.bold : hasRun ? String : paint.dim;
  const indentation = text.slice(0, Math.min(text.length - text.trimStart().length, room >> 1));
  const rows = within(indentation, text.trimStart(), room);
  const values = read.filter(
    (_, at) => at === 0 || within(indentation, listOf(read.slice(0, at + 1)), room).length <= VALUE_ROWS_MAX,
  );
  const last = rows.at(-1) ?? '';
  const fits = (words: string) => textWidth(`${last}  ${words}`) <= room;
  const noted = note === undefined ? '' : `→ ${note}`;
  const all = values.length === 0 ? noted : `${noted === '' ? '→' : `${noted}:`} ${listOf(values)}`;
  const code = rows.map((row) => colour(row));
  const beside = (words: string) =>
    words === '' ? code : [...code.slice(0, -1), `${code.at(-1)}  ${paint.cyan(words)}`];
  const below = (words: string, tint = paint.cyan) => within(indentation, words, room).map((row) => tint(row));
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
  const underline = ' '.repeat(textWidth(row.slice(0, at))) + (isPlace ? '^' : '─').repeat(textWidth(first.expression));
  const value = first.isAssigned ? describeValue({ ...first, expression: '' }).trim() : first.value;
  const label = `${underline} ${value}${others.length > 0 ? `${others.some(isComparison) ? ';' : ', with'} ${listOf(others)}` : ''}`;
  return textWidth(label) <= room ? label : undefined;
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
  return values.map(describeValue).join(', ');
}

/** A text in rows. A word that is longer than a row goes on in the next one. */
function within(indentation: string, text: string, room: number): string[] {
  const split = (row: string): string[] => {
    const head = cutTo(row, room);
    return head === row || head === '' ? [row] : [head, ...split(row.slice(head.length))];
  };
  const whole = indentation + text;
  return textWidth(whole) <= room
    ? [whole]
    : wrapText(indentation, text, room, indentation.length + 4)
        .split('\n')
        .flatMap(split);
}
