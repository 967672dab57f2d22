import { LabsError } from '../../base/errors.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { suggest } from '../../base/suggest.ts';
import type { Assignment } from '../../runner/config/assignments.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { lettersOf, type Meaning, MOODLE_PARTICIPANT } from '../tables/columns.ts';
import { answerIn, type Row, type Table } from '../tables/table.ts';
import { studentsOfClassroom50 } from './classroom50.ts';
import { KEY_KINDS, type Person } from './keys.ts';

/** A person and the row that describes them. */
export interface PersonRow extends Person {
  row: Row;
  /** In a table with a row for each attempt: all of the person's rows. `row` is the newest. */
  rows?: readonly Row[];
}

/** The assignments of a term, and the id of the one that is being graded. */
export interface TermRows {
  assignments: readonly Assignment[];
  current: string;
}

/** A student without an `id` goes by the first of these that is known. */
const FALLBACK_IDS = [...KEY_KINDS.filter((kind) => kind !== 'github_username'), 'name', 'github_username'];
const IDENTIFYING: readonly Meaning[] = ['id', ...KEY_KINDS, 'name', 'last_name'];
export const PERSON_COLUMNS: readonly Meaning[] = [...IDENTIFYING, 'first_name', 'group', 'section', 'excused'];

const ID_CHARS_MAX = 200;
/** The ways in which people and platforms say that a cell has no value. */
const NOTHING = /^([-–—]*|#?N\/A|NULL)$/i;

/**
 * The people of any table: a roster, a list of extensions, a gradebook.
 *
 * @throws LabsError with line and column, if a row does not say whom it means.
 */
export function peopleIn(table: Table): PersonRow[] {
  const names = table.header.cells.map((name) => name.toLowerCase()).filter((name) => name !== '');
  const twice = table.kind === 'table' ? names.find((name, i) => names.indexOf(name) !== i) : undefined;
  if (twice !== undefined) throw table.wrongHeader(`two columns are called '${twice}'`);
  if (IDENTIFYING.every((meaning) => table.column(meaning) < 0)) {
    throw table.wrongHeader(
      `no column identifies the student; the columns are ${shownLine(names.join(', '))}`,
      `the header needs one of id, name, ${KEY_KINDS.join(', ')}`,
    );
  }
  // Canvas has rows such as "Points Possible" above its students.
  const isPerson = (row: Row) =>
    table.kind !== 'export of Canvas' || KEY_KINDS.some((kind) => valueIn(table, row, kind) !== '');
  const people = table.rows.filter(isPerson).map((row) => personIn(table, row));
  return table.kind === 'table of Classroom 50' ? studentsOfClassroom50(table, people) : people;
}

/** @throws LabsError if the table has no rows, or somebody is among these people twice. */
export function requireEachOnce(table: Table, people: readonly PersonRow[]): void {
  if (peopleIn(table).length === 0) throw table.wrongHeader('the table has no rows below its header');
  const lines = new Map<string, number>();
  for (const { id, row } of people) {
    if (lines.has(id)) throw table.wrong(row, 'id', `'${id}' is already in line ${lines.get(id)}`);
    lines.set(id, row.line);
  }
}

/** The text of a cell; empty for a dash, too. */
export function valueIn(table: Table, row: Row, meaning: Meaning): string {
  return table.cell(row, meaning).replace(NOTHING, '');
}

/**
 * The rows that concern an assignment of a term: all of them, unless a column `assignment` names another one.
 *
 * @throws LabsError for a row that names none of the term's.
 */
export function rowsFor(table: Table, people: readonly PersonRow[], term: TermRows | undefined): PersonRow[] {
  if (term === undefined || !mayNameAssignments(table)) return [...people];
  return people.filter(({ row }) => {
    const name = valueIn(table, row, 'assignment');
    if (name === '') return true;
    const isCalled = (key: 'id' | 'title') => (each: Assignment) => lettersOf(each[key]) === lettersOf(name);
    const meant = term.assignments.find(isCalled('id')) ?? term.assignments.find(isCalled('title'));
    if (meant !== undefined) return meant.id === term.current;
    const ids = term.assignments.map(({ id }) => id);
    throw table.wrong(row, 'assignment', `the config has no assignment '${name}'`, suggest(name, ids));
  });
}

/** In the other kinds of tables, a column `assignment` is not the staff's. */
function mayNameAssignments({ kind }: Table): boolean {
  return kind === 'table' || kind === 'table of Classroom 50';
}

/** The assignment that a row of the staff names, as a stored adjustment or extension keeps it. */
export function assignmentIn(table: Table, row: Row): { assignment?: string } {
  const assignment = mayNameAssignments(table) ? valueIn(table, row, 'assignment') : '';
  return assignment === '' ? {} : { assignment };
}

/** @throws LabsError if the adjustments and extensions of a run, with those of earlier commands, name several assignments. */
export function requireOneStoredAssignment(entries: readonly ClassEntry[]): void {
  const named = entries.flatMap(({ id, adjustments = [], extension }) =>
    [...adjustments, extension].flatMap((each) => (each?.assignment ? { id, name: each.assignment } : [])),
  );
  const [first, second] = uniqueBy(named, ({ name }) => lettersOf(name)).map(
    ({ id, name }) => `'${shownLine(name)}' (${id})`,
  );
  if (second === undefined) return;
  throw new LabsError(
    'bad-table',
    `with the earlier tables, this run would have rows for ${first} and for ${second}, but it grades one assignment`,
    {
      hint: 'pass only the tables of this lab; if an earlier table was the wrong one, first withdraw its rows with empty cells',
    },
  );
}

/** @throws LabsError if the rows are for several assignments. Outside a term, nothing says which of them is being graded. */
export function requireOneAssignment(...tables: readonly Table[]): void {
  const named = tables
    .flatMap((table) => table.rows.map((row) => ({ table, row, name: assignmentIn(table, row).assignment ?? '' })))
    .filter(({ name }) => name !== '');
  const [first, second] = uniqueBy(named, ({ name }) => lettersOf(name));
  if (first === undefined || second === undefined) return;
  const other = first.table === second.table ? `line ${first.row.line}` : `${first.table.file}:${first.row.line}`;
  throw second.table.wrong(
    second.row,
    'assignment',
    `this row is for '${shownLine(second.name)}' and ${other} for '${shownLine(first.name)}', but the run is not an assignment of a term`,
    'keep only the rows of this lab, or list "assignments" in the config and grade with --assignment',
  );
}

function personIn(table: Table, row: Row): PersonRow {
  const value = (meaning: Meaning) => valueIn(table, row, meaning);
  const key = (meaning: Meaning) => {
    const text = value(meaning);
    if (!/^\d([.,]\d+)?E\+\d+$/i.test(text)) return text;
    throw table.wrong(
      row,
      meaning,
      `a spreadsheet has rounded this id to ${text}`,
      'export the file again, and format the column as text if you edit it',
    );
  };
  const [first, name] = [value('first_name'), value('name')];
  const facts = {
    // Beside a first name, "Name" is often the last name.
    name: name !== '' && name.includes(first) ? name : `${first} ${value('last_name') || name}`.trim(),
    ...Object.fromEntries(KEY_KINDS.map((kind) => [kind, key(kind)])),
    moodle_participant: key('moodle_participant').replace(MOODLE_PARTICIPANT, '$1'),
    github_username: value('github_username').replace(/^@|^(https?:\/\/)?github\.com\/(?=[^/]+$)/, ''),
    group: value('group'),
    section: value('section'),
    excused: value('excused') && (answerIn(value('excused')) === false ? 'no' : 'yes'),
  };
  const student: Record<string, string> = Object.fromEntries(Object.entries(facts).filter(([, text]) => text !== ''));
  // GitHub Classroom has no identifier for a student who has not linked their account to the roster.
  const needsId = table.column('id') >= 0 && table.kind !== 'table of GitHub Classroom';
  const fallbacks = table.kind === 'table of Classroom 50' ? ['github_username', ...FALLBACK_IDS] : FALLBACK_IDS;
  const id = key('id') || (needsId ? '' : (fallbacks.map((kind) => student[kind]).find(Boolean) ?? ''));
  if (id === '') throw table.wrong(row, 'id', 'the id is missing');
  if (id.length > ID_CHARS_MAX || /\p{Cc}/u.test(id)) {
    throw table.wrong(row, 'id', `an id has at most ${ID_CHARS_MAX} characters, and no control characters`);
  }
  return { id, student, row };
}
