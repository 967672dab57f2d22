import { orError } from '../../base/errors.ts';
import { listIds } from '../../base/first-names.ts';
import { groupBy, groupsOf } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { suggest } from '../../base/suggest.ts';
import { expandParts, findTest } from '../../runner/config/names.ts';
import { decisionsOf, overriderOf, targetIdOf, targetsOf, WHOLE } from '../record/adjustment-targets.ts';
import { courseOfSpec, type GradeSpec } from '../record/grade-spec.ts';
import type { Adjustment, ClassEntry } from '../record/journal-record.ts';
import { numberIn, type Row, Table } from '../tables/table.ts';
import { keysOf } from './keys.ts';
import {
  assignmentIn,
  PERSON_COLUMNS,
  type PersonRow,
  peopleIn,
  requireOneAssignment,
  rowsFor,
  type TermRows,
  valueIn,
} from './people-in-table.ts';
import { Register } from './register.ts';

export interface Adjustments {
  table: Table;
  rows: AdjustmentRow[];
  /** Lines that say how the file was read. */
  notes: string[];
}

interface AdjustmentRow extends PersonRow {
  table: Table;
  /** FILE:LINE */
  source: string;
  /** A test or a part, as it is written; empty for points that are added to the score. */
  name: string;
  /** Undefined withdraws an adjustment. */
  points: number | undefined;
  reason: string;
}

/** A row as it concerns one student. */
interface OwnRow extends AdjustmentRow {
  entry: ClassEntry;
  /** Empty like `name`. */
  targetId: string;
  isOfGroup: boolean;
}

const COLUMNS = ['test', 'part', 'points', 'reason'] as const;
const REASON_CHARS_MAX = 60;
const HEADER = 'expected the columns id, test, points and reason';

/**
 * Reads adjustments: a table that says who is meant, with `points`, a `reason`, and optionally a `test` or a `part`.
 *
 * @throws LabsError with line and column.
 */
export function readAdjustments(file: string, term?: TermRows): Adjustments {
  const table = Table.read(file);
  if (term === undefined) requireOneAssignment(table);
  const people = rowsFor(table, peopleIn(table), term);
  const refuse = (what: string) => table.wrongHeader(what, HEADER);
  const lacking = (['points', 'reason'] as const).find((meaning) => table.column(meaning) < 0);
  if (lacking !== undefined) throw refuse(`no column is called ${lacking}`);
  const used = [...PERSON_COLUMNS, ...COLUMNS, ...(term ? (['assignment'] as const) : [])].map((each) =>
    table.column(each),
  );
  const unused = table.header.cells.filter((name, column) => name !== '' && !used.includes(column));
  // If that column has the tests, their points would be taken for a bonus.
  if (unused.length > 0 && table.column('test') < 0 && table.column('part') < 0)
    throw refuse(`the column '${shownLine(unused[0] ?? '')}' is unknown, and none is called test`);
  if (unused.length > 0) table.notes.add(`columns that are not used: ${unused.join(', ')}`);
  const rows = people.map((person): AdjustmentRow => {
    const { row } = person;
    const points = pointsIn(table, row);
    const reason = valueIn(table, row, 'reason').replaceAll(/\s+/g, ' ');
    if (points !== undefined && reason === '')
      throw table.wrong(row, 'reason', 'the reason is missing', 'give one; the student will see it');
    const name = valueIn(table, row, 'test') || valueIn(table, row, 'part');
    return { ...person, table, source: `${file}:${row.line}`, points, reason, name };
  });
  return { table, rows, notes: table.describe([...PERSON_COLUMNS, ...COLUMNS]) };
}

/** Spreadsheets drop a plus, and write a minus in several ways. Only an empty cell withdraws, because a dash may stand for 0. */
function pointsIn(table: Table, row: Row): number | undefined {
  const text = table.cell(row, 'points').replace(/^'/, '');
  if (text === '') return undefined;
  const unsigned = text.replace(/^[-−–－] ?(.*)$|^\((.*)\)$/, '$1$2');
  const number = numberIn(unsigned);
  if (number === undefined)
    throw table.wrong(row, 'points', `expected a number such as 2 or -0.5, but got '${shownLine(text)}'`);
  return unsigned === text ? number : 0 - number;
}

/**
 * Gives adjustments to students and groups. An earlier one stays unless a table has a row for the same student or group, and
 * the same test.
 *
 * @param pseudonyms pseudonym → id, in an anonymous run.
 * @returns also a warning for each row that does not count.
 * @throws LabsError for a row whose student, test or points do not fit the run.
 */
export function withAdjustments(
  entries: readonly ClassEntry[],
  files: readonly Adjustments[],
  { spec, pseudonyms = new Map() }: { spec: GradeSpec; pseudonyms?: ReadonlyMap<string, string> },
): { entries: ClassEntry[]; warnings: string[] } {
  const register = new Register(entries);
  const ids = entries.map(({ id }) => id);
  const given = files.flatMap(({ rows }) => {
    const own = rows.flatMap((row) => {
      const exact = entries.find(({ id }) => id === (pseudonyms.get(row.id) ?? keysOf(row).id));
      const student = exact ?? studentIn(row, register);
      const members = student ? [student] : register.membersOf(row.id);
      if (members.length === 0)
        throw row.table.wrong(row.row, 'id', `the class has no student or group '${row.id}'`, suggest(row.id, ids));
      return members.map(
        (entry): OwnRow => ({ ...row, entry, targetId: targetIn(row, entry, spec), isOfGroup: !student }),
      );
    });
    requireDistinct(own);
    return own;
  });
  const byEntry = groupBy(given, ({ entry }) => entry);
  const shownIds = new Map([...pseudonyms].map(([pseudonym, id]) => [id, pseudonym]));
  const losses: { id: string; text: string }[] = [];
  const adjusted = entries.map((entry) => {
    const rows = byEntry.get(entry);
    if (rows === undefined) return entry;
    const { adjustments: earlier = [], ...rest } = entry;
    const adjustments = inOrder([
      ...earlier.filter((each) => !rows.some((row) => replaces(row, each))),
      ...rows.filter((row) => row === lastLike(row, rows)).flatMap((row) => adjustmentIn(row, spec) ?? []),
    ]);
    const texts = [...rows.flatMap((row) => rowWarning(row, rows) ?? []), ...overriddenWarnings(adjustments)];
    losses.push(...texts.map((text) => ({ id: shownIds.get(entry.id) ?? entry.id, text })));
    return { ...rest, ...(adjustments.length > 0 && { adjustments }) };
  });
  const warnings = [...groupBy(losses, ({ text }) => text)].map(([text, own]) => `for ${listIds(own)}, ${text}`);
  return { entries: adjusted, warnings };
}

/** Of a student's rows with the same target, the last own one counts, and the last one of the group. */
function lastLike(row: OwnRow, rows: readonly OwnRow[]): OwnRow {
  return rows.findLast(({ targetId, isOfGroup }) => targetId === row.targetId && isOfGroup === row.isOfGroup) ?? row;
}

function replaces({ targetId, isOfGroup, points, entry }: OwnRow, stored: Adjustment): boolean {
  if (targetId !== targetIdOf(stored)) return false;
  // No row of a group can reach a student who has left it.
  const withdrawsAll = points === undefined && entry.student.group === undefined;
  return withdrawsAll || mayBeOfKind(stored, isOfGroup);
}

function mayBeOfKind(stored: Adjustment, isOfGroup = false): boolean {
  return stored.source === undefined || (stored.isOfGroup ?? false) === isOfGroup;
}

function repeats(row: OwnRow, stored: Adjustment): boolean {
  return replaces(row, stored) && row.points === stored.points && row.reason === stored.reason;
}

/** Says that a row is replaced by another of the same command, withdraws nothing, or may replace more than it means to. */
function rowWarning(row: OwnRow, rows: readonly OwnRow[]): string | undefined {
  const { entry, source, targetId, points } = row;
  const last = lastLike(row, rows);
  if (last.source !== source)
    return `${shownRow(last)} replaces ${shownRow(row)}; if both should count, join them in one row`;
  const stored = entry.adjustments?.filter((each) => targetIdOf(each) === targetId) ?? [];
  const replaced = stored.find((each) => replaces(row, each));
  if (replaced !== undefined) {
    const isOfUnknownKind = replaced.source === undefined && entry.student.group !== undefined;
    return isOfUnknownKind && !rows.some((each) => repeats(each, replaced))
      ? `${shownRow(row)} replaces ${shownRow(replaced)}; if one is the group’s and the other a member’s, pass both rows together`
      : undefined;
  }
  if (points !== undefined || rows.some((each) => each !== row && lastLike(each, rows) === row)) return undefined;
  const other = rows.findLast((each) => each !== row && each.targetId === targetId) ?? stored[0];
  if (other?.points === undefined) return `${source} has no effect, because there is no such adjustment to withdraw`;
  return `${source} has no effect: only a row for the ${other.isOfGroup ? 'group' : 'student'} can withdraw ${shownRow(other)}`;
}

function overriddenWarnings(adjustments: readonly Adjustment[]): string[] {
  return adjustments.flatMap((each) => {
    const other = overriderOf(each, adjustments);
    return other
      ? `${shownRow(each)} has no effect, because ${shownRow(other)} sets the points of ${targetIdOf(other)}`
      : [];
  });
}

/** The file may have changed since the row was stored, so its reason is quoted, too. */
function shownRow({ source = 'an earlier row', reason }: Pick<Adjustment, 'source' | 'reason'>): string {
  return reason === '' ? source : `${source} (“${shownLine(reason, REASON_CHARS_MAX)}”)`;
}

/** The adjustments that two run folders have for one student; undefined if they contradict each other. */
export function joinAdjustments(
  first: readonly Adjustment[] = [],
  second: readonly Adjustment[] = [],
): Adjustment[] | undefined {
  const joined = [...first];
  for (const each of second) {
    const rivals = first.filter(
      (other) => targetIdOf(other) === targetIdOf(each) && (!each.source || mayBeOfKind(other, each.isOfGroup)),
    );
    if (rivals.length === 0) joined.push(each);
    else if (new Set(decisionsOf([each, ...rivals])).size > 1) return undefined;
  }
  return inOrder(joined);
}

function inOrder(adjustments: readonly Adjustment[]): Adjustment[] {
  const keyOf = (each: Adjustment) => `${targetIdOf(each)} ${each.isOfGroup ? 'group' : 'own'}`;
  return adjustments.toSorted((a, b) => Number(!a.target) - Number(!b.target) || (keyOf(a) < keyOf(b) ? -1 : 1));
}

function studentIn(row: AdjustmentRow, register: Register<ClassEntry>): ClassEntry | undefined {
  const byColumns = register.find(keysOf(row));
  // A column "student" is read as names, but may hold any key.
  const match = byColumns.kind === 'unknown' && row.id === row.student.name ? register.find({ id: row.id }) : byColumns;
  if (match.kind !== 'unclear') return match.kind === 'found' ? match.person : undefined;
  throw row.table.wrong(
    row.row,
    'id',
    `it is unclear who '${row.id}' is: ${match.reason}`,
    'use the id that grades.csv has',
  );
}

/** The id of a row's test or part. One that the run no longer has is accepted, so that its adjustment can be withdrawn. */
function targetIn({ name, table, row }: AdjustmentRow, { adjustments = [] }: ClassEntry, spec: GradeSpec): string {
  const ids = [...targetsOf(spec).keys()];
  if (name === '' || [...ids, ...adjustments.map(targetIdOf)].includes(name)) return name;
  const course = courseOfSpec(spec);
  const test = orError(() => findTest(course, name).id);
  const meanings = [name.toLowerCase(), test, orError(() => expandParts(course, [name]).join())];
  const id = ids.find((each) => meanings.includes(each));
  if (id !== undefined) return id;
  const column = valueIn(table, row, 'test') === '' ? 'part' : 'test';
  throw table.wrong(row, column, `'${shownLine(name)}' is not the name of one graded test or part`, suggest(name, ids));
}

function requireDistinct(rows: readonly OwnRow[]): void {
  const keyOf = ({ entry, targetId, isOfGroup }: OwnRow) => `${isOfGroup} ${targetId} ${entry.id}`;
  for (const [first, second] of groupsOf(rows, keyOf)) {
    if (second === undefined) continue;
    const what = `line ${first.row.line} already adjusts ${first.targetId || 'the score'} for '${first.id}'`;
    throw second.table.wrong(second.row, 'id', what, 'join the two rows');
  }
}

function adjustmentIn(own: OwnRow, spec: GradeSpec): Adjustment | undefined {
  const { entry, targetId, points, reason, table, row, source, isOfGroup } = own;
  if (points === undefined) return undefined;
  const origin = { source, ...assignmentIn(table, row), ...(isOfGroup && { isOfGroup }) };
  const earlier = entry.adjustments?.find((each) => repeats(own, each));
  // Staff pass the same table again and again, which must not approve code that nobody has seen.
  if (earlier !== undefined) return { ...earlier, ...origin };
  const target = targetsOf(spec).get(targetId || WHOLE);
  if (target === undefined)
    throw table.wrong(row, 'points', `${targetId} is no longer graded`, 'leave the points empty');
  const least = targetId === '' ? -target.most : 0;
  if (points < least || points > target.most) {
    const what = `expected ${least} to ${target.most} points for ${targetId || 'the score'}, but got ${points}`;
    throw table.wrong(
      row,
      'points',
      what,
      'a test or part earns the points in its row; a row without one adds or deducts points',
    );
  }
  return {
    ...(targetId !== '' && { target: { id: targetId, points: target.points } }),
    points,
    reason,
    digest: entry.digest,
    ...origin,
  };
}
