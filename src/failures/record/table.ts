import { basename } from 'node:path';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { FactTable } from '../../testkit/lab-test/root-cause.ts';
import { msAt, type Row, whoOf } from './row.ts';

/** The few rows that every report shows under a title. */
export interface Table extends Omit<FactTable, 'rows' | 'position'> {
  rows: readonly Row[];
  /** True if all rows are about the end of the run. Otherwise they are in the order of time. */
  isOfEnd?: true;
}

/** A store's table has only its last rows. */
export const TABLE_ROWS_MAX = 12;
const ROW_CHARS_MAX = 300;

/** A table as reports have it. */
export function wordedTable(run: RecordedRun, { title, rows, isOfEnd, ...facts }: Table): Omit<FactTable, 'position'> {
  const times = rows.map(({ event, atMs = msAt(run, event) }) => (isOfEnd ? '' : `${showNumber(atMs, 0)} ms `));
  const width = Math.max(...times.map(({ length }) => length));
  const worded = rows.map((row, at) => {
    const { event, text, place } = row;
    return {
      event,
      who: `${times[at]?.padStart(width)}${whoOf(run, row) || 'faults'}`,
      text: shownLine(place ? `${text} [${basename(place.file)}:${place.line}]` : text, ROW_CHARS_MAX),
    };
  });
  return { title: shownLine(title), rows: worded, ...facts };
}
