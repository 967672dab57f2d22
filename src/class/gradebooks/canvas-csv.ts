import { LabsError } from '../../base/errors.ts';
import { shownLine } from '../../base/shown-text.ts';
import { suggest } from '../../base/suggest.ts';
import type { SubmissionGrade } from '../grades/class-document.ts';
import { differingKinds, foldedKey, shownPerson } from '../people/keys.ts';
import { type PersonRow, peopleIn } from '../people/people-in-table.ts';
import type { Match } from '../people/register.ts';
import { CANVAS_ASSIGNMENT, lettersOf, meaningOf } from '../tables/columns.ts';
import { numberIn, type Row, type Table } from '../tables/table.ts';
import {
  type FilledCells,
  type FilledExport,
  type FillOptions,
  fillGradebook,
  type Gradebook,
  type Sheet,
} from './gradebook.ts';

export interface CanvasRequest extends Pick<FillOptions, 'scale'> {
  /** The assignment's column in Canvas' export: its whole header, its name alone, or its number. */
  assignment: string;
  /** The one column of the export by which students are found. Without `key` and `by`, all keys are compared. */
  key?: string;
  /** The students' property to compare that column with: `id`, or a column of the roster, such as `email`. */
  by?: string;
}

const LOCKED: ReadonlyMap<string, string> = new Map([
  ['EX', 'excused in Canvas'],
  ['N/A', 'not assigned in Canvas'],
]);

const POINTS_ROW = 'Points Possible';
const TOTALS = /(Current|Final) (Score|Points|Grade)|Override (Score|Grade)/;

/**
 * Fills an assignment's column of Canvas' own export of a gradebook. Importing a column that Canvas does not know would
 * make a new assignment.
 *
 * @throws LabsError when the export has no such column, no ids, other points, or no student of this class.
 */
export function fillCanvasExport(table: Table, gradebook: Gradebook, request: CanvasRequest): FilledExport {
  const filled = fillColumn(table, gradebook, request);
  return { ...filled, text: importText(table, [filled], [...filled.cells.keys()]) };
}

/** The same for several assignments. A student who lacks one of the scores is left out, because a blank would erase a mark. */
export function fillCanvasTerm(
  table: Table,
  gradebooks: readonly (Gradebook & { title: string })[],
  request: Omit<CanvasRequest, 'assignment'>,
): FilledExport & { leftOut: string[] } {
  const all = gradebooks.map((each) => ({
    ...fillColumn(table, each, { ...request, assignment: each.title }),
    title: each.title,
  }));
  const hasAll = (row: Row): boolean => all.every(({ cells }) => cells.has(row));
  const unwritten = all.flatMap(({ changes }) => changes.filter(({ row }) => !hasAll(row)));
  return {
    text: importText(table, all, table.rows.filter(hasAll)),
    changes: all.flatMap(({ title, changes }) =>
      changes.filter(({ row }) => hasAll(row)).map((each) => ({ ...each, student: `${title}: ${each.student}` })),
    ),
    leftAlone: new Map(
      all.flatMap(({ title, leftAlone }) =>
        [...leftAlone].map(([reason, who]) => [`${title}: ${reason}`, who] as const),
      ),
    ),
    reviewItems: all.flatMap(({ title, reviewItems }) => reviewItems.map((item) => `${title}: ${item}`)),
    capped: [],
    leftOut: [...new Set(unwritten.map(({ student }) => student))],
  };
}

interface FilledColumn extends FilledCells {
  column: number;
  pointsRow: Row | undefined;
}

/** Canvas posts every imported cell that differs from its current mark, even a blank (`lib/gradebook_importer.rb`). */
function importText(table: Table, filled: readonly FilledColumn[], students: readonly Row[]): string {
  const header = new Map(studentColumns(table));
  const [first = 0] = header.keys();
  for (const { column } of filled) header.set(column, assignmentHeader(table.header.cells[column] ?? ''));
  const changes = new Map<Row, Map<number, string>>([[table.header, header]]);
  for (const row of [...filled.flatMap(({ pointsRow }) => pointsRow ?? []), ...students])
    changes.set(row, new Map(filled.flatMap(({ cells }) => [...(cells.get(row) ?? [])])));
  // In any other language, Canvas takes that row for a student.
  for (const { pointsRow } of filled)
    if (pointsRow && !pointsRow.cells[first]?.includes(POINTS_ROW)) changes.get(pointsRow)?.set(first, POINTS_ROW);
  return table.excerpt(changes, [...header.keys()]);
}

/**
 * The positions and headers of the columns with which an import has to begin. Canvas demands their order and spelling, but
 * needs only one id of each student. So a column that the table lacks is added empty, beyond the others.
 *
 * @throws LabsError if the table has no id that Canvas knows.
 */
function studentColumns(table: Table): [position: number, name: string][] {
  const { cells } = table.header;
  const positionOf = (name: string): number =>
    name === 'ID' ? table.column('canvas_id') : cells.findIndex((cell) => lettersOf(cell) === lettersOf(name));
  const has = (name: string): boolean => positionOf(name) >= 0;
  if (!['ID', 'SIS User ID', 'SIS Login ID'].some(has)) {
    throw table.wrongHeader(
      `Canvas needs the columns Student, ID and Section of its own export, but the columns are ${shownLine(cells.join(', '))}`,
      'export the gradebook from Canvas again, and keep its first columns',
    );
  }
  const ofSis = ['SIS User ID', 'Integration ID', 'Root Account'].some(has)
    ? ['SIS User ID', 'SIS Login ID', ...['Integration ID', 'Root Account'].filter(has)]
    : ['SIS Login ID'].filter(has);
  const ofName = !has('Student') && has('LastName') ? ['LastName', 'FirstName'] : ['Student'];
  return [...ofName, 'ID', ...ofSis, 'Section'].map((name, i) => [
    has(name) ? positionOf(name) : cells.length + i,
    name,
  ]);
}

/** Canvas finds an assignment by its number, but skips a column whose title sounds like one of its totals. */
function assignmentHeader(header: string): string {
  const [, title = '', number] = CANVAS_ASSIGNMENT.exec(header) ?? [];
  return `${TOTALS.test(title) ? 'Assignment' : title} (${number})`;
}

function fillColumn(table: Table, { submissions }: Gradebook, request: CanvasRequest): FilledColumn {
  if (table.kind !== 'export of Canvas' && table.kind !== 'table') {
    const hint = 'use `labs export moodle` for Moodle, and `labs export csv` for other platforms';
    throw table.wrongHeader(`expected the export of Canvas, but got the ${table.kind}`, hint);
  }
  const column = assignmentColumn(table.header.cells, request.assignment);
  const people = peopleIn(table);
  const rowsOfPeople = new Set(people.map(({ row }) => row));
  // "Points Possible" is translated. It is the first row that is nobody's and has a number there.
  const points = table.rows.find((row) => !rowsOfPeople.has(row) && /\d/.test(row.cells[column] ?? ''));
  const maximum = points?.cells[column] ?? '';
  if (points === undefined)
    table.notes.add('there is no row "Points Possible", so check the assignment’s points yourself');
  else if (numberIn(maximum) === undefined)
    throw table.wrong(points, undefined, `expected the assignment’s points, but got '${maximum}'`);
  const sheet: Sheet = {
    table,
    people,
    column,
    points: numberIn(maximum),
    hasDecimalComma: table.rows.some(({ cells }) => cells.some((cell) => /^\d+,\d\d?$/.test(cell))),
    whyLocked: ({ cells }) => LOCKED.get(cells[column]?.toUpperCase() ?? ''),
  };
  const matches = (request.key ?? request.by) === undefined ? undefined : byColumn(sheet, submissions, request);
  return { ...fillGradebook(sheet, submissions, { scale: request.scale, matches }), column, pointsRow: points };
}

/** Finds rows by one column. The key must be unique on both sides, and Canvas' own id must not contradict it. */
function byColumn(
  { table, people }: Sheet,
  grades: readonly SubmissionGrade[],
  { key = 'SIS Login ID', by }: CanvasRequest,
): Match<PersonRow>[] {
  const column = keyColumnOf(table.header.cells, key);
  const theirs = people.map(({ row }) => foldedKey(row.cells[column] ?? ''));
  const usualKey = ({ id, student }: SubmissionGrade): string =>
    student[table.meanings[column] ?? ''] ?? (id === student.github_username ? (student.email ?? '') : id);
  const ours = grades.map((grade) => foldedKey(by === undefined ? usualKey(grade) : keyOf(grade, by)));
  const matches = grades.map((grade, place): Match<PersonRow> => {
    const own = ours[place] ?? '';
    const rows = people.filter((_, i) => own !== '' && theirs[i] === own);
    const [person] = rows;
    if (person === undefined) return { kind: 'unknown' };
    if (rows.length > 1 || ours.indexOf(own) !== ours.lastIndexOf(own))
      return { kind: 'unclear', people: rows, reason: `several students have the same '${key}'` };
    if (!differingKinds(grade.student, person.student).includes('canvas_id'))
      return { kind: 'found', person, by: 'key' };
    const reason = `it matches ${shownPerson(person)}, who has a different ID in Canvas`;
    return { kind: 'unclear', people: rows, reason };
  });
  if (matches.every(({ kind }) => kind === 'unknown')) throw nobody(key, by ?? 'id', ours, theirs);
  return matches;
}

function assignmentColumn(header: readonly string[], wanted: string): number {
  const matches = [...header.entries()].filter(([, name]) => {
    const [, title, number] = CANVAS_ASSIGNMENT.exec(name) ?? [];
    return title !== undefined && [name, title, number].some((each) => each?.toLowerCase() === wanted.toLowerCase());
  });
  const [match, another] = matches;
  if (match !== undefined && another === undefined) return match[0];
  const assignments = header.filter((name) => CANVAS_ASSIGNMENT.test(name));
  if (another !== undefined) {
    throw new LabsError('ambiguous-assignment', `several assignments in the Canvas export are called '${wanted}'`, {
      hint: `name the assignment by its Canvas number or its whole column header: ${matches.map(([, name]) => name).join(', ')}`,
    });
  }
  throw new LabsError('unknown-assignment', `Canvas' export has no assignment '${wanted}'`, {
    hint:
      assignments.length === 0
        ? 'the export has no assignments at all: create this one in Canvas, then export the gradebook again'
        : suggest(wanted, assignments),
  });
}

function keyColumnOf(header: readonly string[], key: string): number {
  const position = header.indexOf(key);
  if (position >= 0) return position;
  const keys = header.filter((name) => /^(ID|SIS .*|Student)$/.test(name));
  throw new LabsError('unknown-column', `Canvas' export has no column '${key}'`, {
    hint: `use --key to name the column that identifies students; ${suggest(key, keys)}`,
  });
}

function nobody(key: string, by: string, ours: readonly string[], theirs: readonly string[]): LabsError {
  const some = (keys: readonly string[]) => keys.filter(Boolean).slice(0, 3).join(', ') || 'none';
  return new LabsError('no-match', `column '${key}' of Canvas' export matches no graded student`, {
    hint: `the column has ${some(theirs)}; the ${by} of graded students is ${some(ours)}. Choose another column with --key, or another field of your roster with --by`,
  });
}

/** The text that identifies a student: the submission's id, or the value of a column of the roster. */
function keyOf({ id, student }: SubmissionGrade, by: string): string {
  return by === 'id' ? id : (student[by] ?? student[meaningOf(by) ?? by] ?? '');
}
