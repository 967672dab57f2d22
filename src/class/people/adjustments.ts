import { orError } from '../../base/errors.ts';
import { groupBy, uniqueBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { suggest } from '../../base/suggest.ts';
import { expandParts, findTest } from '../../config/names.ts';
import { targetsOf, WHOLE } from '../record/adjustment-targets.ts';
import { courseOfSpec, type GradeSpec } from '../record/grade-spec.ts';
import type { Adjustment, ClassEntry } from '../record/journal-record.ts';
import { numberIn, type Row, Table } from '../tables/table.ts';
import { keysOf } from './keys.ts';
import { PERSON_COLUMNS, type PersonRow, peopleIn, rowsFor, type TermRows, valueIn } from './people-in-table.ts';
import { Register } from './register.ts';

export interface Adjustments {
  rows: AdjustmentRow[];
  /** Lines that say how the file was read. */
  notes: string[];
}

interface AdjustmentRow extends PersonRow {
  table: Table;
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
const HEADER = 'expected the columns id, test, points and reason';

/**
 * Reads adjustments: a table that says who is meant, with `points`, a `reason`, and optionally a `test` or a `part`.
 *
 * @throws LabsError with line and column.
 */
export function readAdjustments(file: string, term?: TermRows): Adjustments {
  const table = Table.read(file);
  const people = rowsFor(table, peopleIn(table), term);
  const refuse = (what: string) => table.wrong(table.header, undefined, what, HEADER);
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
    return { ...person, table, points, reason, name: valueIn(table, row, 'test') || valueIn(table, row, 'part') };
  });
  return { rows, notes: table.describe([...PERSON_COLUMNS, ...COLUMNS]) };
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
 * Gives adjustments to students and groups. An earlier one stays unless a table has a row for the same student and test.
 *
 * @param pseudonyms pseudonym → id, in an anonymous run.
 * @throws LabsError for a row whose student, test or points do not fit the run.
 */
export function withAdjustments(
  entries: readonly ClassEntry[],
  files: readonly Adjustments[],
  { spec, pseudonyms = new Map() }: { spec: GradeSpec; pseudonyms?: ReadonlyMap<string, string> },
): ClassEntry[] {
  const register = new Register(entries);
  const given = files.flatMap(({ rows }) => {
    const own = rows.flatMap((row) => {
      const student = studentIn(
        row,
        register,
        entries.find(({ id }) => id === (pseudonyms.get(row.id) ?? keysOf(row).id)),
      );
      const members = student ? [student] : register.membersOf(row.id);
      if (members.length === 0) {
        const hint = suggest(
          row.id,
          entries.map(({ id }) => id),
        );
        throw row.table.wrong(row.row, 'id', `the class has no student or group '${row.id}'`, hint);
      }
      return members.map(
        (entry): OwnRow => ({ ...row, entry, targetId: targetIn(row, entry, spec), isOfGroup: !student }),
      );
    });
    requireDistinct(own);
    // The last row counts, and a student's own goes before that of the group.
    return own.sort((a, b) => Number(b.isOfGroup) - Number(a.isOfGroup));
  });
  const byEntry = groupBy(given, ({ entry }) => entry);
  return entries.map((entry) => {
    const rows = new Map(byEntry.get(entry)?.map((row) => [row.targetId, row]));
    if (rows.size === 0) return entry;
    const { adjustments: earlier = [], ...rest } = entry;
    const adjustments = inOrder([
      ...earlier.filter((each) => !rows.has(targetIdOf(each))),
      ...[...rows.values()].flatMap((row) => adjustmentIn(row, spec) ?? []),
    ]);
    return { ...rest, ...(adjustments.length > 0 && { adjustments }) };
  });
}

/** The adjustments that two run folders have for one student; undefined if they contradict each other. */
export function joinAdjustments(
  first: readonly Adjustment[] = [],
  second: readonly Adjustment[] = [],
): Adjustment[] | undefined {
  const all = uniqueBy([...first, ...second], (each) => JSON.stringify(each));
  return uniqueBy(all, targetIdOf).length === all.length ? inOrder(all) : undefined;
}

function targetIdOf({ target }: Adjustment): string {
  return target?.id ?? '';
}

function inOrder(adjustments: readonly Adjustment[]): Adjustment[] {
  return adjustments.toSorted(
    (a, b) => Number(!a.target) - Number(!b.target) || (targetIdOf(a) < targetIdOf(b) ? -1 : 1),
  );
}

function studentIn(
  row: AdjustmentRow,
  register: Register<ClassEntry>,
  exact: ClassEntry | undefined,
): ClassEntry | undefined {
  if (exact !== undefined) return exact;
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
  for (const [first, second] of groupBy(
    rows,
    ({ entry, targetId, isOfGroup }) => `${isOfGroup} ${targetId} ${entry.id}`,
  ).values()) {
    if (second === undefined) continue;
    const what = `line ${first.row.line} already adjusts ${first.targetId || 'the score'} for '${first.id}'`;
    throw second.table.wrong(second.row, 'id', what, 'join the two rows');
  }
}

function adjustmentIn(
  { entry, targetId, points, reason, table, row }: OwnRow,
  spec: GradeSpec,
): Adjustment | undefined {
  if (points === undefined) return undefined;
  const earlier = entry.adjustments?.find((each) => targetIdOf(each) === targetId);
  // Staff pass the same table again and again, which must not approve code that nobody has seen.
  if (earlier?.points === points && earlier.reason === reason) return earlier;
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
  };
}
