import type { Assignment } from '../../runner/config/assignments.ts';
import { judgeLateness } from '../grades/judge-lateness.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { ClassEntry } from '../record/journal-record.ts';
import { compareTimes, spanOf, timeOfEntry } from '../tables/read-time.ts';
import { mayBeSame, type TermStudent } from './match-students.ts';

/** An assignment with the class of its run, under the students' own names. */
export interface AssignmentClass extends Pick<Assignment, 'id' | 'deadline' | 'latePolicy'> {
  /** Undefined if the assignment has not been graded. */
  spec: GradeSpec | undefined;
  entries: readonly ClassEntry[];
}

/** The late days that a student has used up to some assignment. */
export type Spent = NonNullable<ClassEntry['term']>;

const NOTHING: Spent = { lateDaysMin: 0, lateDaysMax: 0 };

/** The assignments by their deadlines. A run keeps the deadline under which it was graded. */
export function inOrderOfDeadlines<C extends AssignmentClass>(classes: readonly C[]): C[] {
  const msOf = ({ deadline }: C) => Date.parse(deadline) || 0;
  return classes
    .map((each) => ({ ...each, deadline: each.spec?.latePolicy?.deadline ?? each.deadline }))
    .sort((a, b) => msOf(a) - msOf(b) || a.id.localeCompare(b.id, 'en', { numeric: true }));
}

/**
 * Spends each student's late days, one assignment after the other.
 *
 * @param classes in the order of their deadlines.
 * @returns the days before each entry of each class, and those of each student after their last assignment.
 */
export function spendLateDays(
  classes: readonly AssignmentClass[],
  students: readonly TermStudent[],
): { before: Spent[][]; totals: Map<TermStudent, Spent> } {
  const isTwin = mayBeSame(students);
  const accounts = students.map((student) => ({ student, spent: NOTHING, total: NOTHING }));
  const before: Spent[][] = [];
  for (const [index, { id, latePolicy, spec, entries }] of classes.entries()) {
    const ofClass: Spent[] = [];
    before.push(ofClass);
    const present = accounts.filter(({ student }) => student.places[index] !== undefined);
    for (const account of present) {
      const place = account.student.places[index] ?? -1;
      const entry = entries[place];
      if (entry === undefined || spec === undefined) continue;
      const sameTimeAs = reusedTime(classes, account.student, index);
      const term = { ...account.spent, ...(sameTimeAs !== undefined && { sameTimeAs }) };
      const { lateDaysMin, lateDaysMax } = judgeLateness({ ...entry, term }, spec);
      ofClass[place] = term;
      account.spent = bounded(lateDaysMin, lateDaysMax, term.doubt ?? `the lateness in ${id} is not certain`);
      account.total = account.spent;
    }
    const spenders = present.filter(({ spent }) => spent.lateDaysMax > 0);
    for (const account of accounts.filter(({ student }) => student.places[index] === undefined)) {
      const { lateDaysMin, lateDaysMax, doubt } = account.spent;
      const twins = spenders.filter(({ student }) => isTwin(account.student, student));
      const possible =
        spec === undefined ? [latePolicy?.lateDays ?? 0] : twins.map(({ spent }) => lateDaysMax + spent.lateDaysMax);
      const cause =
        spec === undefined
          ? `${id} has not been graded in this term’s folder`
          : `it is unclear who the student is in ${id}`;
      account.spent = bounded(lateDaysMin, Math.max(lateDaysMax, ...possible), doubt ?? cause);
    }
  }
  return { before, totals: new Map(accounts.map(({ student, total }) => [student, total])) };
}

function bounded(lateDaysMin: number, lateDaysMax: number, doubt: string): Spent {
  return { lateDaysMin, lateDaysMax, ...(lateDaysMax > lateDaysMin && { doubt }) };
}

/** The earlier assignment whose table of times seems to have been used again; undefined if there is none. */
function reusedTime(classes: readonly AssignmentClass[], { places }: TermStudent, index: number): string | undefined {
  const entryIn = (i: number) => classes[i]?.entries[places[i] ?? -1];
  const [entry, policy] = [entryIn(index), classes[index]?.spec?.latePolicy ?? null];
  const time = entry && timeOfEntry(entry);
  if (entry === undefined || !time) return undefined;
  const span = spanOf(time, policy);
  // Two labs may well be handed in on one day.
  if ('problem' in span || span.fromMs !== span.toMs) return undefined;
  return classes.slice(0, index).find((_, i) => {
    const other = entryIn(i);
    const otherTime = other && ![entry.digest, ''].includes(other.digest) && timeOfEntry(other);
    return otherTime && compareTimes(time, otherTime, policy) === 0;
  })?.id;
}
