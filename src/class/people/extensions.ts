import leven from 'leven';
import { groupBy } from '../../base/group-by.ts';
import { suggest } from '../../base/suggest.ts';
import type { ClassEntry, Extension } from '../record/journal-record.ts';
import { lettersOf, type Meaning } from '../tables/columns.ts';
import { readTime, statedTime, type TimeContext } from '../tables/read-time.ts';
import { numberIn, type Row, Table } from '../tables/table.ts';
import { keysOf } from './keys.ts';
import {
  assignmentIn,
  PERSON_COLUMNS,
  type PersonRow,
  peopleIn,
  requireEachOnce,
  requireOneAssignment,
  rowsFor,
  type TermRows,
  valueIn,
} from './people-in-table.ts';
import { Register } from './register.ts';

export interface Extensions {
  table: Table;
  entries: (PersonRow & { extension: Extension })[];
  /** Lines that say how the file was read. */
  notes: string[];
}

type Grant = Extensions['entries'][number];

const COLUMNS = ['deadline', 'days', 'late_days_used', 'excused'] as const;
/** A header with at most this many wrong letters is a typing error, not a column for remarks. */
const TYPING_ERRORS_MAX = 1;
/** A larger number is an id, or a date as spreadsheets count them. */
const DAYS_MAX = 10_000;

/**
 * Reads extensions: a table that says who is meant, with any of `deadline`, `days` (after the course's deadline),
 * `late_days_used` (in earlier assignments) and `excused`.
 *
 * @throws LabsError with line and column.
 */
export function readExtensions(file: string, policy: TimeContext['policy'], term?: TermRows): Extensions {
  const table = Table.read(file);
  if (table.kind === 'export of labs') return readLateDays(table);
  if (term === undefined) requireOneAssignment(table);
  const people = rowsFor(table, peopleIn(table), term);
  const unused = [
    undefined,
    'status',
    'lateness',
    'test',
    'part',
    'points',
    'reason',
    ...(term === undefined ? ['assignment'] : []),
  ];
  const unknown = table.header.cells.filter((name, column) => name !== '' && unused.includes(table.meanings[column]));
  const isMeant = (name: string) =>
    /day|late|exten/i.test(name) || COLUMNS.some((known) => leven(lettersOf(name), known) <= TYPING_ERRORS_MAX);
  const grantsNothing = COLUMNS.every((meaning) => table.column(meaning) < 0);
  if (grantsNothing) table.notes.add(`no extensions are granted, because no column is called ${COLUMNS.join(' or ')}`);
  const wrong = grantsNothing ? unknown[0] : unknown.find(isMeant);
  if (wrong !== undefined) throw table.wrongHeader(`the column '${wrong}' is unknown`, suggest(wrong, COLUMNS));
  if (unknown.length > 0) table.notes.add(`columns that are not used: ${unknown.join(', ')}`);
  requireEachOnce(table, people);
  const entries = people.map((person) => ({ ...person, extension: extensionIn(table, person.row, policy) }));
  return { table, entries, notes: table.describe([...PERSON_COLUMNS, ...COLUMNS]) };
}

function countIn(table: Table, row: Row, meaning: Meaning): number | undefined {
  const text = valueIn(table, row, meaning);
  const number = numberIn(text.replace(/ ?days?$/i, ''));
  if (text !== '' && (number === undefined || number > DAYS_MAX))
    throw table.wrong(row, meaning, `expected a number of days, but got '${text}'`);
  return number;
}

/** A deadline that depends on the late policy is kept as it was read, too. */
function deadlineIn(table: Table, row: Row, policy: TimeContext['policy']): Extension {
  const text = valueIn(table, row, 'deadline');
  if (text === '') return {};
  const kept = typeof statedTime(text) === 'string' && { deadlineText: text };
  const reading = readTime(text, { policy, isDeadline: true });
  if ('problem' in reading) {
    if (policy !== null) throw table.wrong(row, 'deadline', reading.problem);
    return { ...kept };
  }
  for (const note of reading.notes) table.notes.add(note);
  return { deadlineMs: reading.ms, ...kept };
}

function extensionIn(table: Table, row: Row, policy: TimeContext['policy']): Extension {
  const deadline = deadlineIn(table, row, policy);
  const [days, lateDaysUsed] = [countIn(table, row, 'days'), countIn(table, row, 'late_days_used')];
  if (Object.keys(deadline).length > 0 && days !== undefined) {
    throw table.wrong(row, 'days', 'this student also has a deadline: leave one of the two empty');
  }
  return {
    ...deadline,
    ...((days ?? deadline.deadlineMs ?? deadline.deadlineText) !== undefined && assignmentIn(table, row)),
    ...(days !== undefined && { days }),
    ...(lateDaysUsed !== undefined && { lateDaysUsed }),
  };
}

/** The grades that `labs export csv` wrote for earlier assignments, also several below each other. */
function readLateDays(table: Table): Extensions {
  const entries = new Map<string, Grant>();
  const byAssignment = groupBy(peopleIn(table), ({ row }) => valueIn(table, row, 'assignment'));
  if (byAssignment.size === 0) requireEachOnce(table, []);
  table.notes.add(
    `it has only the late days of ${[...byAssignment.keys()].join(' and ')}; give the export of each earlier lab`,
  );
  for (const [assignment, people] of byAssignment) {
    requireEachOnce(table, people);
    for (const person of people) {
      const days = countIn(table, person.row, 'late_days_used');
      if (days === undefined && valueIn(table, person.row, 'status') === 'incomplete')
        table.notes.add(`${person.id} is incomplete in ${assignment}, so no late days are counted for it`);
      const lateDaysIn = { ...entries.get(person.id)?.extension.lateDaysIn, [assignment]: days ?? 0 };
      entries.set(person.id, { ...person, extension: { lateDaysIn } });
    }
  }
  return { table, entries: [...entries.values()], notes: table.describe(PERSON_COLUMNS) };
}

/**
 * Gives extensions to students and groups. Earlier extensions stay unless a table has a row and a column for them. The
 * late days in the exports of different assignments add up.
 *
 * @throws LabsError for a row that fits several students, and for late days that may or may not include each other.
 */
export function withExtensions(
  entries: readonly ClassEntry[],
  files: readonly Extensions[],
  warn: (warning: string) => void,
): ClassEntry[] {
  const given = files.map((file) => ({ table: file.table, grants: grantsOf(entries, file, warn) }));
  return entries.map((entry) => {
    const own = given.flatMap(({ table, grants }) => {
      const grant = grants.get(entry);
      return grant === undefined ? [] : [{ table, ...grant }];
    });
    requireDistinctDays(own);
    return own.reduce(withGrant, entry);
  });
}

/** The row of each student. A student's own row goes before that of the group. */
function grantsOf(
  entries: readonly ClassEntry[],
  { table, entries: rows }: Extensions,
  warn: (warning: string) => void,
): Map<ClassEntry, Grant> {
  const register = new Register(entries);
  const given = new Map<ClassEntry, Grant>();
  const matches = register.findEach(rows.map(keysOf));
  for (const [place, each] of rows.entries()) {
    const match = matches[place];
    if (match?.kind === 'unclear') {
      throw table.wrong(
        each.row,
        'id',
        `it is unclear who '${each.id}' is: ${match.reason}`,
        'give each student one row, and add a column that tells them apart, such as email or canvas_id',
      );
    }
    const members = match?.kind === 'found' ? [match.person] : register.membersOf(each.id);
    const what = each.extension.lateDaysIn === undefined ? 'has an extension' : `is in ${table.file}`;
    if (members.length === 0) warn(`${each.id} ${what}, but is not graded`);
    for (const member of members) if (match?.kind === 'found' || !given.has(member)) given.set(member, each);
  }
  return given;
}

function withGrant(
  entry: ClassEntry,
  { table, student: { excused }, extension }: Grant & { table: Table },
): ClassEntry {
  const has = (meaning: Meaning) => table.column(meaning) >= 0;
  const { lateDaysUsed, lateDaysIn, ...time } = entry.extension ?? {};
  const shares = extension.lateDaysIn && {
    ...(lateDaysIn ?? (lateDaysUsed ? { '': lateDaysUsed } : {})),
    ...extension.lateDaysIn,
  };
  return {
    ...entry,
    student: { ...entry.student, ...(excused && { excused }) },
    extension: {
      ...(!has('deadline') && !has('days') && time),
      ...(!has('late_days_used') && lateDaysUsed !== undefined && { lateDaysUsed, ...(lateDaysIn && { lateDaysIn }) }),
      ...extension,
      ...(shares && { lateDaysIn: shares, lateDaysUsed: Object.values(shares).reduce((sum, days) => sum + days) }),
    },
  };
}

/** A second number of late days may be a correction, a new total, or the days of another assignment. */
function requireDistinctDays(grants: readonly (Grant & { table: Table })[]): void {
  const counting = grants.filter(({ table }) => table.column('late_days_used') >= 0);
  for (const [place, { table, row, id, extension }] of counting.entries()) {
    const other = counting.slice(0, place).find(({ table: { file }, extension: { lateDaysUsed, lateDaysIn = {} } }) => {
      const isLost = ([assignment, days]: [string, number]) =>
        days > 0 && assignment in (extension.lateDaysIn ?? lateDaysIn);
      return file !== table.file && (Boolean(lateDaysUsed) || Object.entries(lateDaysIn).some(isLost));
    });
    if (other === undefined) continue;
    throw table.wrong(
      row,
      'late_days_used',
      `${other.table.file} has late days of ${id}, too, and it is unclear whether the two add up`,
      'give one table with each student’s sum, or list the labs under "assignments" in the config: then labs counts the days',
    );
  }
}
