import { dirname, resolve } from 'node:path';
import type { ClassEntry, StatedTime } from '../record/journal-record.ts';
import { spanOf, statedTime, type TimeContext } from '../tables/read-time.ts';
import { type Row, Table } from '../tables/table.ts';
import { commitIn, repositoryIn } from './classroom50.ts';
import type { Person } from './keys.ts';
import { PERSON_COLUMNS, peopleIn, requireEachOnce, rowsFor, type TermRows, valueIn } from './people-in-table.ts';

/** A time that belongs to one commit of a student's repository. */
export interface Attempt {
  time: StatedTime;
  /** It may be abbreviated; undefined if the table does not name the commit. */
  hash: string | undefined;
  repository?: string | undefined;
}

/** A student of a roster. `student` has all other columns that are not empty. */
export interface RosterEntry extends Person {
  /** Absolute path of the submission; null for an empty cell, and undefined if the roster has no such column. */
  path: string | null | undefined;
  /** The time of submission in a table of the staff. */
  time?: StatedTime | undefined;
  /** The time of submission in a platform's table; empty if the platform knows no submission. */
  platformTime?: StatedTime | undefined;
  /** All of the student's submissions in a table that dates commits. */
  attempts?: readonly Attempt[] | undefined;
  /** Null if a platform's table shows that the student has no deadline of their own. */
  platformDeadline?: ClassEntry['platformDeadline'] | null;
}

export interface Roster {
  file: string;
  entries: RosterEntry[];
  /** True for a table of the staff with times, paths, groups or excuses. It need not have the whole class. */
  onlyCorrects: boolean;
  /** Lines that say how the file was read. */
  notes: string[];
}

const CORRECTING_COLUMNS = ['submitted_at', 'path', 'group', 'excused'] as const;

/**
 * Reads a roster: the export of a platform, or any table with a column that says who is meant.
 *
 * @throws LabsError with line and column.
 */
export function readRoster(file: string, policy: TimeContext['policy'], term?: TermRows): Roster {
  const table = Table.read(file);
  const people = rowsFor(table, peopleIn(table), term);
  requireEachOnce(table, people);
  const deadlines = platformDeadlines(table, policy);
  // Classroom leaves the column empty for everybody if the assignment has no deadline there.
  const hasTimes = people.some(({ row }) => valueIn(table, row, 'submitted_at') !== '');
  if (hasTimes && table.kind === 'table of Classroom 50' && !hasOwnHeader(table))
    table.notes.add('these times are the dates of commits, which students can set');
  const entries = people.map(({ id, student, row, rows = [row] }): RosterEntry => {
    const path = valueIn(table, row, 'path');
    const noPath = table.column('path') < 0 ? undefined : null;
    const repository = valueIn(table, row, 'student_repository_name');
    const time = timeIn(table, row, policy);
    return {
      id,
      student: { ...otherCells(table, row), ...(repository && { student_repository_name: repository }), ...student },
      path: path === '' ? noPath : resolve(dirname(file), path),
      ...(table.kind === 'table' || hasOwnHeader(table)
        ? { time }
        : { platformTime: time ?? (hasTimes ? '' : undefined), attempts: attemptsIn(table, rows) }),
      platformDeadline: deadlines.get(row),
    };
  });
  const onlyCorrects = table.kind === 'table' && CORRECTING_COLUMNS.some((name) => table.column(name) >= 0);
  return { file, entries, onlyCorrects, notes: table.describe([...PERSON_COLUMNS, 'submitted_at']) };
}

function attemptsIn(table: Table, rows: readonly Row[]): Attempt[] | undefined {
  if (table.kind !== 'table of Classroom 50' && table.kind !== 'table of GitHub Classroom') return undefined;
  return rows.flatMap((row) => {
    const text = valueIn(table, row, 'submitted_at');
    return text === ''
      ? []
      : [{ time: statedTime(text), hash: commitIn(table, row), repository: repositoryIn(table, row) }];
  });
}

/** The absolute paths of all submissions in a roster, for any assignment. */
export function pathsInRoster(file: string): string[] {
  const table = Table.read(file);
  const paths = peopleIn(table).flatMap(({ row }) => valueIn(table, row, 'path') || []);
  return paths.map((path) => resolve(dirname(file), path));
}

/**
 * The time in a row. Under another header than `submitted_at` the cell may be a remark, so one that cannot be read becomes
 * a question about its student alone.
 */
function timeIn(table: Table, row: Row, policy: TimeContext['policy']): StatedTime | undefined {
  const text = valueIn(table, row, 'submitted_at');
  if (text === '') return undefined;
  const span = spanOf(text, policy);
  if ('notes' in span) for (const note of span.notes) table.notes.add(note);
  else if (policy !== null && hasOwnHeader(table)) throw table.wrong(row, 'submitted_at', span.problem);
  return statedTime(text);
}

/** True if the staff has added the times, under `submitted_at`. Of the platforms, only Classroom 50's web page writes that. */
function hasOwnHeader(table: Table): boolean {
  if (table.kind === 'table of Classroom 50' && table.header.cells.includes('usernames')) return false;
  return table.header.cells[table.column('submitted_at')]?.toLowerCase() === 'submitted_at';
}

/** Cells that reports keep under their own headers. Those of a platform's export are marks of other assignments. */
function otherCells(table: Table, { cells }: Row): Record<string, string> {
  if (table.kind !== 'table') return {};
  const read = ['', 'path', 'submitted_at', ...PERSON_COLUMNS.filter((name) => !name.endsWith('_name'))];
  const all = table.header.cells.map((name, column) => [name.toLowerCase(), cells[column] ?? ''] as const);
  return Object.fromEntries(
    all.filter(
      ([name, text], column) => text !== '' && !read.includes(name) && column !== table.column('submitted_at'),
    ),
  );
}

type Deadlines = Map<Row, NonNullable<ClassEntry['platformDeadline']> | null>;

/** The students' own deadlines in a platform's table; null for a row without one. Empty if the table cannot have any. */
function platformDeadlines(table: Table, policy: TimeContext['policy']): Deadlines {
  if (table.kind === 'worksheet of Moodle') return ofMoodle(table);
  return table.kind === 'export of Gradescope' && table.column('lateness') >= 0
    ? ofGradescope(table, policy)
    : new Map();
}

/**
 * Moodle joins the parts of a status with " - ", or with line ends in old versions. The extension is the only part with a
 * date, in any language: "Extension granted until: Monday, 5 October 2026, 11:59 PM".
 */
const EXTENSION = /^(?:\D*[:：])?\s*(.*)$/;

function ofMoodle(table: Table): Deadlines {
  if (table.column('status') < 0 && table.column('deadline') < 0) return new Map();
  // An assignment with overrides has everybody's due date in a column.
  const hasOverrides = new Set(table.rows.map((row) => valueIn(table, row, 'deadline'))).size > 1;
  return new Map(
    table.rows.map((row) => {
      const parts = valueIn(table, row, 'status').split(/\s-(?:\s|$)|\n/);
      const [, extension = ''] =
        EXTENSION.exec(parts.findLast((part) => /\d{4}|\d:\d\d/.test(part))?.trim() ?? '') ?? [];
      const text = extension || valueIn(table, row, 'deadline');
      return [row, text === '' ? null : { time: statedTime(text), isCertain: extension !== '' || hasOverrides }];
    }),
  );
}

/** Gradescope rounds, so a due date that follows from its lateness may be off by this much. */
const ROUNDING_MS = 60_000;

/**
 * Gradescope counts lateness from each student's own due date. Less lateness than the config gives is an extension, or else
 * the assignment has another due date there. A student whose lateness agrees with the config rules that out.
 */
function ofGradescope(table: Table, policy: TimeContext['policy']): Deadlines {
  const dues = table.rows.map((row) => {
    const time = statedTime(valueIn(table, row, 'submitted_at'));
    const [, hours, minutes, seconds] = /^(\d+):(\d\d):(\d\d)$/.exec(valueIn(table, row, 'lateness')) ?? [];
    const lateMs = ((Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds)) * 1_000;
    // The table has whole seconds, and the download has fractions.
    return { row, lateMs, dueMs: typeof time === 'number' ? time - lateMs + 999 : Number.NaN };
  });
  const isUsual = ({ lateMs, dueMs }: (typeof dues)[number]) =>
    lateMs > 0 && Math.abs(dueMs - Date.parse(policy?.deadline ?? '')) <= ROUNDING_MS;
  const isCertain = dues.some(isUsual);
  return new Map(
    dues.map((due) => [
      due.row,
      Number.isNaN(due.dueMs) || isUsual(due) ? null : { time: due.dueMs, isCertain, isLowerBound: due.lateMs === 0 },
    ]),
  );
}
