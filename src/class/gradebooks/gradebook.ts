import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { roundPoints } from '../../runner/verdict/points.ts';
import type { ClassDocument, SubmissionGrade } from '../grades/class-document.ts';
import { isExcused, isTestStudent, keysOf, shownPerson } from '../people/keys.ts';
import type { PersonRow } from '../people/people-in-table.ts';
import { type Match, Register } from '../people/register.ts';
import type { CellChanges, Row, Table } from '../tables/table.ts';

/** The part of a class document from which gradebooks are made. */
export type Gradebook = Pick<ClassDocument, 'run' | 'submissions'>;

/** A score in whose place an export has the gradebook's maximum. */
export interface CappedScore {
  student: string;
  score: number;
  maximum: number;
}

/** The reason for which a student gets no mark in a platform's gradebook; undefined if there is a mark. */
export function whyNoMark({ student, status, score, question }: SubmissionGrade): string | undefined {
  if (isExcused({ student })) return 'excused';
  if (status === 'missing') return 'no submission';
  return score === null || question !== undefined ? 'incomplete' : undefined;
}

/** An assignment in the file that a platform has exported. */
export interface Sheet {
  table: Table;
  people: readonly PersonRow[];
  /** Position of the column for the scores. */
  column: number;
  /** The assignment's points; undefined if the file does not have them. */
  points: number | undefined;
  /** True if the platform would skip a score above these points. */
  refusesMorePoints?: boolean;
  hasDecimalComma: boolean;
  /** The reason for which a row's score must stay; undefined if it may be replaced. */
  whyLocked: (row: Row) => string | undefined;
  /** Further cells to write, by column. */
  moreCells?: (grade: SubmissionGrade, row: Row) => [number, string][];
}

export interface FilledExport {
  /** The file to import. It has no marks but ours, because the others may have changed since the download. */
  text: string;
  changes: { row: Row; student: string; before: string; after: string }[];
  /** Reason → the students for whom nothing was written. */
  leftAlone: Map<string, string[]>;
  /** Scores that were not written, because it is unclear whose row is meant. */
  reviewItems: string[];
  capped: CappedScore[];
}

export type FilledCells = Omit<FilledExport, 'text'> & { cells: CellChanges };

export interface FillOptions {
  /** True: convert scores to the assignment's points. False: write them as they are. Undefined: the points must agree. */
  scale?: boolean | undefined;
  /** The row of each grade; by default, all keys that both sides have are compared. */
  matches?: readonly Match<PersonRow>[] | undefined;
}

/**
 * Fills scores into a platform's own export. An imported score replaces the existing one, so only certain ones are
 * written.
 *
 * @throws LabsError when the points differ, or the export has no student of this class.
 */
export function fillGradebook(sheet: Sheet, grades: readonly SubmissionGrade[], options: FillOptions): FilledCells {
  const { people, column } = sheet;
  const factor = factorOf(sheet, grades[0]?.points ?? 0, options.scale);
  const matches = options.matches ?? new Register(people).findEach(grades.map(keysOf));
  if (matches.every(({ kind }) => kind === 'unknown')) throw nobody(sheet, grades);
  const filled: Omit<FilledExport, 'text'> = { changes: [], leftAlone: new Map(), reviewItems: [], capped: [] };
  const leave = (reason: string, student: string) =>
    filled.leftAlone.set(reason, [...(filled.leftAlone.get(reason) ?? []), student]);
  const cells = new Map<Row, Map<number, string>>();
  const unseen = new Set(people.filter((person) => !isTestStudent(person)));
  for (const [place, grade] of grades.entries()) {
    const match = known(matches[place], `match of ${grade.id}`);
    const student = shownPerson(grade);
    const person = match.kind === 'found' ? match.person : undefined;
    for (const each of match.kind === 'unclear' ? match.people : person ? [person] : []) unseen.delete(each);
    const reason = (person && sheet.whyLocked(person.row)) ?? whyNoMark(grade);
    if (reason !== undefined) leave(reason, student);
    else if (match.kind === 'unknown') leave('graded, but not in the export', student);
    else if (match.kind === 'unclear') filled.reviewItems.push(`${student}: ${match.reason}`);
    else if (match.by === 'name')
      filled.reviewItems.push(`${student}: only the name matches ${shownPerson(match.person)}`);
    else {
      const { row } = match.person;
      const score = roundPoints(known(grade.score ?? undefined, 'score') * factor);
      const maximum = sheet.refusesMorePoints ? (sheet.points ?? score) : score;
      if (score > maximum) filled.capped.push({ student, score, maximum });
      const written = String(Math.min(score, maximum));
      const after = sheet.hasDecimalComma ? written.replace('.', ',') : written;
      filled.changes.push({
        row,
        student: shownPerson({ ...match.person, id: grade.id }),
        before: row.cells[column] ?? '',
        after,
      });
      cells.set(row, new Map([[column, after], ...(sheet.moreCells?.(grade, row) ?? [])]));
    }
  }
  for (const person of unseen) leave('in the export, but not in the run', shownPerson(person));
  return { ...filled, cells };
}

function factorOf({ table, points }: Sheet, ours: number, scale: boolean | undefined): number {
  if (scale === false || points === ours || (points === undefined && scale === undefined)) return 1;
  if (scale && points && ours > 0) return points / ours;
  throw new LabsError(
    'other-points',
    `the assignment has ${points ?? 'no'} points in ${table.file}, but labs graded it out of ${ours}`,
    {
      hint: `${points ? '--scale converts the scores to the gradebook’s points' : 'give the assignment points, and export the gradebook again'}; --no-scale writes the scores as they are`,
    },
  );
}

function nobody({ table, people }: Sheet, grades: readonly SubmissionGrade[]): LabsError {
  const [theirs, ours] = [people, grades].map((all) => all.slice(0, 3).map(shownPerson).join(', ') || 'nobody');
  return new LabsError('no-match', `${table.file} lists none of the graded students`, {
    hint: `the file’s first students: ${theirs}; the first graded ones: ${ours}. Check that the file is for this assignment, or give \`labs grade\` a roster with the ids of both`,
  });
}
