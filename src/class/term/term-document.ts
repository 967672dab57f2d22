import * as z from 'zod';
import { sumPoints } from '../../runner/verdict/points.ts';
import { adjustmentLines } from '../grades/adjusted-points.ts';
import { bonusOf } from '../grades/bonus.ts';
import type { GradedClass } from '../grades/mark-changes.ts';
import type { TermStudent } from './match-students.ts';
import type { Spent } from './spend-late-days.ts';

const text = z.string();
const number = z.number();

const bonus = number.exactOptional().describe('The part of `score` that is a bonus; absent if there is none.');

const mark = z.object({
  id: text.describe('The student’s id in the run of the assignment.'),
  status: z.enum(['graded', 'incomplete', 'missing', 'excused']),
  score: number.nullable(),
  bonus,
  lateDaysUsed: number,
  note: text.describe('The reason why it needs review, or the adjustments and the decision on late work; else empty.'),
  isOnlyAdjusted: z.literal(true).exactOptional().describe('Present if work that was on time has adjustments.'),
});

/** The schema of `term.json`. */
export const termSchema = z.object({
  version: z.literal(1),
  tool: z.literal('labs'),
  course: text,
  assignments: z
    .array(
      z.object({
        id: text,
        title: text,
        deadline: text,
        points: number.nullable().describe('Null if the assignment has not been graded.'),
        journalBytes: number.describe('Size of its run’s journal. Another size shows that this file is out of date.'),
      }),
    )
    .describe('In the order of their deadlines.'),
  students: z.array(
    z.object({
      id: text,
      student: z.record(text, text),
      marks: z.array(mark.nullable()).describe('One for each assignment; null if its run does not have the student.'),
      score: number.nullable().describe('Sum of the scores; null while one of them is incomplete.'),
      bonus,
      points: number.describe('Points of the graded assignments from which the student is not excused.'),
      lateDaysUsed: number.nullable().describe('Null while it depends on a submission that needs review.'),
    }),
  ),
});

/** The marks of a whole term. The document is made from the runs of the assignments, and holds nothing of its own. */
export type TermDocument = z.infer<typeof termSchema>;
export type TermRow = TermDocument['students'][number];
export type TermMark = z.infer<typeof mark>;

/** A student's row, from the classes of all assignments. A student of an anonymous run goes by the pseudonym. */
export function termRow(
  { id, student, places }: TermStudent,
  classes: readonly (GradedClass | undefined)[],
  { lateDaysMin, lateDaysMax }: Spent,
): TermRow {
  const marks = classes.map((graded, i) => markOf(graded, places[i] ?? -1));
  const pseudonym = marks.find((each, i) => each !== null && each.id !== classes[i]?.entries[places[i] ?? -1]?.id)?.id;
  const counted = classes.filter((_, i) => marks[i]?.status !== 'excused');
  const isOpen = marks.some((each) => each?.status === 'incomplete');
  const bonus = isOpen ? 0 : sumPoints(marks.map((each) => each?.bonus ?? 0));
  return {
    ...(pseudonym === undefined ? { id, student } : { id: pseudonym, student: {} }),
    marks,
    score: isOpen ? null : sumPoints(marks.map((each) => each?.score ?? 0)),
    ...(bonus > 0 && { bonus }),
    points: sumPoints(counted.flatMap((graded) => graded?.spec.parts.map(({ points }) => points) ?? [])),
    lateDaysUsed: lateDaysMin === lateDaysMax ? lateDaysMin : null,
  };
}

function markOf(graded: GradedClass | undefined, place: number): TermMark | null {
  const grade = graded?.document.submissions[place];
  if (grade === undefined) return null;
  const { id, status, score, late, question } = grade;
  if (graded?.entries[place]?.student.excused === 'yes')
    return { id, status: 'excused', score: null, lateDaysUsed: 0, note: '' };
  const lateDaysUsed = question === undefined ? (late?.lateDaysUsed ?? 0) : 0;
  const decisions = [...adjustmentLines(grade), ...(late?.lateByMs ? [late.explanation] : [])];
  const review = question ?? (status === 'incomplete' ? grade.problem : null);
  const isOnlyAdjusted = grade.adjustments !== undefined && !late?.lateByMs;
  const bonus = bonusOf(grade);
  return {
    id,
    status,
    score,
    ...(bonus > 0 && { bonus }),
    lateDaysUsed,
    note: review ?? decisions.join('; '),
    ...(isOnlyAdjusted && { isOnlyAdjusted }),
  };
}
