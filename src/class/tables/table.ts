import { type CsvError, parse } from 'csv-parse/sync';
import { decodeText } from '../../base/decode-text.ts';
import { LabsError } from '../../base/errors.ts';
import { BeyondLimit, readInput } from '../../base/read-input.ts';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { AUTOLAB_HEADER, isOfAutolab, type Meaning, meaningOf, recognize, type TableKind } from './columns.ts';

export interface Row {
  /** The line in which the row ends, from 1. */
  line: number;
  /** The cells without the blanks around them. */
  cells: readonly string[];
  /** The row as it stands in the file, with its line end. */
  raw: string;
}

/** Row → column → the new text of that cell. */
export type CellChanges = ReadonlyMap<Row, ReadonlyMap<number, string>>;

const SEPARATORS = [',', ';', '\t', '|'] as const;
const LINE_END = /(\r\n|\n|\r)$/;
/** Number of lines among which the header is looked for. */
const TITLE_LINES_MAX = 20;
/** Excel may save all of its 1,048,576 rows or 16,384 columns, though nearly all are empty. */
export const [TABLE_LINES_MAX, TABLE_COLUMNS_MAX] = [1_100_000, 100_000];
/** The first cell of a spreadsheet's sums, or the end of a block that was copied from Markdown. */
const FOOTER = /^(totals?|average|summe|合计|```):?$/i;

/** The first bytes of .xlsx, .ods and .numbers, and those of .xls. */
const WORKBOOKS = ['504b0304', 'd0cf11e0'];

/** A table as platforms export it and spreadsheets save it: with any separator, title rows and empty rows. */
export class Table {
  readonly file: string;
  readonly kind: TableKind;
  readonly header: Row;
  readonly meanings: readonly (Meaning | undefined)[];
  /** The rows below the header that are not empty. */
  readonly rows: readonly Row[];
  /** Assumptions that were made in reading, for the person who gave the file. */
  readonly notes = new Set<string>();
  readonly separator: string;
  readonly #byteOrderMark: string;

  /** @throws LabsError when the file cannot be read, or is no table. */
  static read(file: string): Table {
    let bytes: Buffer;
    try {
      bytes = readInput('table', file);
    } catch (cause) {
      throw new LabsError('bad-table', `cannot read ${file}: ${(cause as Error).message}`, {
        hint: 'name a CSV file',
        cause,
      });
    }
    return new Table(file, textOfTable(bytes, file));
  }

  /** @throws LabsError with the line that is no row of a table. */
  constructor(file: string, text: string) {
    this.file = file;
    const lines = text.replace(/^\ufeff/, '').split(/(?<=\n|\r(?!\n))/, TABLE_LINES_MAX + 1);
    refuseHuge(file, lines);
    const { skipped, separator } = findHeader(lines);
    const body = lines.slice(skipped).join('');
    this.#byteOrderMark = text.startsWith('\ufeff') ? '\ufeff' : '';
    this.separator = separator;
    const filled = this.#parse(body, skipped).filter(({ cells }) => cells.some((cell) => cell !== ''));
    if (isOfAutolab(filled[0]?.cells ?? [])) {
      filled.unshift({ line: 0, cells: AUTOLAB_HEADER, raw: '' });
      this.notes.add('there is no header, so the columns are assumed to be those of Autolab’s roster');
    }
    const [header, ...rows] = filled;
    if (header === undefined)
      throw new LabsError('bad-table', `${file} is empty`, { hint: 'expected a header and rows' });
    this.header = header;
    // Tables that were pasted together have their header again.
    const data = rows.filter(({ cells }) => cells.join() !== header.cells.join());
    const hasFooter = FOOTER.test(data.at(-1)?.cells[0] ?? '');
    if (hasFooter) this.notes.add(`the last row, '${data.at(-1)?.cells[0]}', is treated as a footer`);
    this.rows = hasFooter ? data.slice(0, -1) : data;
    ({ kind: this.kind, meanings: this.meanings } = recognize(header.cells, this.rows[0]?.cells ?? []));
    const long = this.rows.find(({ cells }) => cells.slice(header.cells.length).some((cell) => cell !== ''));
    if (long !== undefined) {
      throw this.wrong(
        long,
        undefined,
        `the row has ${long.cells.length} cells, and the header has ${header.cells.length}`,
        `put cells that contain ${JSON.stringify(separator)} in double quotes`,
      );
    }
  }

  /** The position of a column; -1 if there is none, or if several have the meaning and none has it as its header. */
  column(meaning: Meaning): number {
    const first = this.meanings.indexOf(meaning);
    if (first === this.meanings.lastIndexOf(meaning)) return first;
    const exact = this.header.cells.findIndex((name) => name.toLowerCase() === meaning);
    if (exact < 0) this.notes.add(`several columns could be ${meaning}, so none is used; call one of them ${meaning}`);
    return exact;
  }

  /** The text of a cell; empty if there is no such column. */
  cell({ cells }: Row, meaning: Meaning): string {
    return cells[this.column(meaning)] ?? '';
  }

  /** Lines that say what the file and these of its columns were taken for. Plain headers need no explanation. */
  describe(used: readonly Meaning[]): string[] {
    const taken = used.flatMap((meaning) => {
      const name = this.header.cells[this.column(meaning)];
      return name === undefined || name.toLowerCase() === meaning ? [] : [`'${name}' as ${meaning}`];
    });
    const columns = taken.length === 0 ? [] : [`${this.kind} with ${taken.join(', ')}`];
    return [...columns, ...this.notes].map((note) => `${this.file}: ${note}`);
  }

  /** An error that names the line, and the column if there is one. */
  wrong(
    { line }: Row,
    meaning: Meaning | undefined,
    what: string,
    hint = 'correct the file and run the command again',
  ): LabsError {
    const column = meaning === undefined ? -1 : this.column(meaning);
    const place = column < 0 ? '' : `, column ${column + 1} (${shownLine(this.header.cells[column] ?? '')})`;
    return new LabsError('bad-table', `${this.file}:${line}${place}: ${what}`, { hint });
  }

  /** The same for a mistake in the header. */
  wrongHeader(what: string, hint?: string): LabsError {
    return this.wrong(this.header, undefined, what, hint);
  }

  /**
   * The text of the header and of the rows in `changes`, with some cells replaced, for a platform's strict reader. It begins
   * with the header, has commas or semicolons and one kind of line end, and its rows are equally long. The other cells keep
   * their characters, unless only a spreadsheet would understand them.
   *
   * @param columns those to write; absent: all. One beyond the header is a new column.
   */
  excerpt(changes: CellChanges, columns: readonly number[] = [...this.header.cells.keys()]): string {
    const lineEnd = LINE_END.exec(this.header.raw)?.[0] ?? '\n';
    const lines = [this.header, ...this.rows.filter((row) => changes.has(row))].map(
      (row) => this.#rewrite(row, changes.get(row), columns) + (LINE_END.test(row.raw) ? lineEnd : ''),
    );
    return this.#byteOrderMark + lines.join('');
  }

  #rewrite(row: Row, changes: ReadonlyMap<number, string> | undefined, columns: readonly number[]): string {
    const [from, to] = [this.separator, this.separator === ';' ? ';' : ','];
    const cell = new RegExp(`([^\\S\\t]*(?:"[^"]*")*[^${from}]*)[${from}]`, 'gy');
    const raws = [...(row.raw.replace(LINE_END, '') + from).matchAll(cell)].map(([, text = '']) => text);
    const isWellFormed = new RegExp(`^(?:(?:"[^"]*")+|(?!'\\d)[^"${to}]*)$`);
    const written = (column: number): string => {
      const [changed, raw = ''] = [changes?.get(column), raws[column]];
      if (changed === undefined && isWellFormed.test(raw)) return raw;
      const text = changed ?? row.cells[column] ?? '';
      return text.includes(to) || /["\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
    };
    return columns.map(written).join(to);
  }

  #parse(text: string, skipped: number): Row[] {
    const bytes = Buffer.from(text);
    const rows: Row[] = [];
    let start = 0;
    const addRow = (record: string[], { bytes: end, lines }: { bytes: number; lines: number }) => {
      rows.push({ line: skipped + lines, cells: record.map(cleaned), raw: bytes.toString('utf8', start, end) });
      start = end;
      return null;
    };
    try {
      parse(bytes, {
        delimiter: this.separator,
        record_delimiter: ['\r\n', '\n', '\r'],
        relax_column_count: true,
        relax_quotes: true,
        trim: true,
        on_record: addRow,
      });
    } catch (cause) {
      const { code, message } = cause as CsvError;
      const what = code === 'CSV_QUOTE_NOT_CLOSED' ? 'a quote is opened and never closed' : message;
      throw new LabsError('bad-table', `${this.file}:${(rows.at(-1)?.line ?? skipped) + 1}: ${what}`, {
        hint: 'correct the quotes, or export the file again',
        cause,
      });
    }
    return rows;
  }
}

/** Each line and each cell takes time and memory, however short it is. */
function refuseHuge(file: string, lines: readonly string[]): void {
  const isWide = (line: string) =>
    line.length >= TABLE_COLUMNS_MAX &&
    SEPARATORS.some((separator) => line.split(separator, TABLE_COLUMNS_MAX + 1).length > TABLE_COLUMNS_MAX);
  const beyond = (count: number, unit: string) =>
    new BeyondLimit(file, `a table may have at most ${showNumber(count)} ${unit}, and it has more`);
  if (lines.length > TABLE_LINES_MAX) throw beyond(TABLE_LINES_MAX, 'lines');
  if (lines.some(isWide)) throw beyond(TABLE_COLUMNS_MAX, 'columns');
}

/** The header is the line in which some separator shows the most known columns. Autolab's first row is the last resort. */
function findHeader(lines: readonly string[]): { skipped: number; separator: string } {
  let best = { skipped: 0, separator: ',', score: 0 };
  for (const [skipped, line] of lines.slice(0, TITLE_LINES_MAX).entries()) {
    for (const separator of SEPARATORS) {
      const cells = line.split(separator).filter((cell) => !SEPARATORS.some((other) => cell.includes(other)));
      const score =
        new Set(cells.flatMap((cell) => meaningOf(cell) ?? [])).size || (isOfAutolab(line.split(separator)) ? 0.5 : 0);
      if (score > best.score) best = { skipped, separator, score };
    }
  }
  return best;
}

/** A cell without invisible characters, and without the `="007"` or `'007` that keep a number's zeros in Excel. */
function cleaned(cell: string): string {
  const text = cell
    .normalize('NFC')
    .replaceAll(/[\u200b\ufeff]/g, '')
    .replaceAll(/[\u00a0\u202f]/g, ' ')
    .trim();
  return text.replace(/^="(.*)"$|^'(\d+)$/, '$1$2');
}

/** A number that is not negative, with a decimal point or comma; undefined for any other text. */
export function numberIn(cell: string): number | undefined {
  // Keyboards for Chinese and Japanese write digits in full width. `1,000.00` has both signs, and `1,000` could mean either.
  const text = cell
    .replace(/[！-～]/g, (wide) => wide.normalize('NFKC'))
    .replace(/^(\d{1,3})[.,](\d{3}[.,]\d+)$/, '$1$2');
  return /^\+?\d*[.,]?\d+(E[+-]\d\d)?$/i.test(text) && !/^[1-9]\d*,\d{3}$/.test(text)
    ? Number(text.replace(',', '.'))
    : undefined;
}

/** True or false for a cell that says yes or no; undefined for any other text. */
export function answerIn(cell: string): boolean | undefined {
  if (/^(y|yes|true|1|x|ex|excused|ja|oui|s[ií]|是)$/i.test(cell)) return true;
  return /^(n|no|false|0|nein|non|否)$/i.test(cell) ? false : undefined;
}

/**
 * The text of a table, with its byte order mark, which a filled gradebook keeps.
 *
 * @throws LabsError for a file that holds no text in Unicode.
 */
function textOfTable(bytes: Buffer, file: string): string {
  const refusal = (what: string) =>
    new LabsError('bad-table', `${file} ${what}`, { hint: 'save the sheet as "CSV UTF-8", and name that file' });
  if (WORKBOOKS.includes(bytes.toString('hex', 0, 4))) throw refusal('holds a workbook or an archive, not text');
  const text = decodeText(bytes, { ignoreBOM: true });
  if (text.includes('\0')) throw refusal('holds binary data, not text');
  try {
    return decodeText(bytes, { ignoreBOM: true, fatal: true });
  } catch {
    const line = text.slice(0, text.indexOf('\ufffd')).split(/\r\n?|\n/).length;
    throw refusal(`is not in UTF-8, so the letters in line ${line} cannot be read with certainty`);
  }
}
