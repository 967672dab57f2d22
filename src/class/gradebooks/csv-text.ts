import { stringify } from 'csv-stringify/sync';
import { shownText } from '../../base/shown-text.ts';

/** Longest text in a cell. Excel's limit is 32,767 characters. */
export const MAX_CELL_CHARS = 8_000;

/** Null is an empty cell, which is not a zero. */
export type Cell = string | number | null;

export interface CsvOptions {
  /** Begin the file with a byte order mark, by which Excel recognizes UTF-8. */
  hasBom: boolean;
}

/**
 * Rows as CSV. Every cell is quoted, and no cell is one that a spreadsheet would take for a formula.
 *
 * @see https://owasp.org/www-community/attacks/CSV_Injection
 */
export function csvText(header: readonly string[], rows: readonly (readonly Cell[])[], { hasBom }: CsvOptions): string {
  const cells = rows.map((row) =>
    row.map((cell) => (typeof cell === 'string' ? shownText(cell, MAX_CELL_CHARS) : cell)),
  );
  return stringify([[...header], ...cells], {
    bom: hasBom,
    quoted: true,
    quoted_empty: false,
    escape_formulas: true,
    record_delimiter: 'unix',
  });
}

/** A text for a cell of somebody else's table. A text that does not begin with a letter or digit could be a formula. */
export function textCell(text: string): string {
  return shownText(text, MAX_CELL_CHARS).replace(/^[^\p{L}\p{N}]/u, "'$&");
}
