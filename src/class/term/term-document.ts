import * as z from 'zod';
import { sumPoints } from '../../runner/verdict/points.ts';
import { bonusOf } from '../grades/bonus.ts';
import { groupOf } from '../grades/class-document.ts';
import type { GradedClass } from '../grades/mark-changes.ts';
import { scoreNotes } from '../grades/shown-student.ts';
import type { TermStudent } from './match-students.ts';
import type { Spent } from './spend-late-days.ts';

const text = z.string();
const number = z.number();

const bonus = number.exactOptional().describe('The part of `score` that is a bonus; absent if there is none.');

const mark = z.object({
  id: text.describe('The student’s id in the run of the assignment.'),
  group: text.exactOptional().describe('The student’s group in that run.'),
  status: z.enum(['graded', 'incomplete', 'missing', 'excused']),
  score: number.nullable(),
  bonus,
  lateDaysUsed: number,
  note: text.describe('The reason why it needs review, or its waivers, adjustments and lateness; else empty.'),
  labels: z
    .array(text)
    .exactOptional()
    .describe('What bears on the score besides the code and free late days, in short.'),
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
  const all = classes.map((graded, i) => markOf(graded, places[i] ?? -1));
  const anonymous = all.filter((each, i) => each !== null && each.id !== classes[i]?.entries[places[i] ?? -1]?.id);
  const pseudonym = anonymous[0]?.id;
  // The name of a group would tell who has the pseudonym.
  const marks = all.map((each) =>
    each === null || pseudonym === undefined || anonymous.includes(each) ? each : withoutGroup(each),
  );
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

function withoutGroup({ group: _, ...others }: TermMark): TermMark {
  return others;
}

/** The group that a student has in all their assignments, if there is such a group. Otherwise each mark has to name its own. */
export function lastingGroup({ marks }: TermRow): string | undefined {
  const [only, ...others] = new Set(marks.flatMap((each) => (each === null ? [] : [each.group])));
  return others.length === 0 ? only : undefined;
}

function markOf(graded: GradedClass | undefined, place: number): TermMark | null {
  const grade = graded?.document.submissions[place];
  if (grade === undefined) return null;
  const { id, status, score, late, question } = grade;
  const group = groupOf(grade);
  if (graded?.entries[place]?.student.excused === 'yes')
    return { id, ...(group && { group }), status: 'excused', score: null, lateDaysUsed: 0, note: '' };
  const lateDaysUsed = question === undefined ? (late?.lateDaysUsed ?? 0) : 0;
  const notes = scoreNotes(grade);
  const isLateForFree = lateDaysUsed > 0 && late?.factor === 1;
  const labels = notes.flatMap(({ kind, label }) =>
    score === null || (kind === 'late' && isLateForFree) ? [] : label,
  );
  const review = question ?? (status === 'incomplete' ? grade.problem : null);
  const isOnlyAdjusted = grade.adjustments !== undefined && !late?.lateByMs;
  const bonus = bonusOf(grade);
  return {
    id,
    ...(group && { group }),
    status,
    score,
    ...(bonus > 0 && { bonus }),
    lateDaysUsed,
    note: review ?? notes.flatMap(({ lines }) => lines).join('; '),
    ...(labels.length > 0 && { labels }),
    ...(isOnlyAdjusted && { isOnlyAdjusted }),
  };
}
