import { type CsvOptions, csvText } from '../gradebooks/csv-text.ts';
import type { TermDocument } from './term-document.ts';

/** The table of a term: one row per student, with the score and the late days of each assignment. No score is a blank. */
export function termCsv({ assignments, students }: TermDocument, options: CsvOptions): string {
  const hasBonus = students.some(({ marks }) => marks.some((mark) => mark?.bonus !== undefined));
  const grouped = [...assignments.keys()].filter((i) => students.some(({ marks }) => marks[i]?.group));
  const header = [
    ...['student_id', 'name', 'email'],
    ...assignments.map(({ id }) => `score_${id}`),
    ...['score', 'max_score'],
    ...assignments.map(({ id }) => `late_days_${id}`),
    ...['late_days_used', 'note'],
    ...(hasBonus ? ['bonus'] : []),
    ...grouped.map((i) => `group_${assignments[i]?.id}`),
  ];
  const rows = students.map(({ id, student, marks, score, bonus = 0, points, lateDaysUsed }) => [
    ...[id, student.name ?? '', student.email ?? ''],
    ...marks.map((mark) => mark?.score ?? null),
    ...[score, points],
    ...marks.map((mark) => (mark?.status === 'graded' ? mark.lateDaysUsed : null)),
    lateDaysUsed,
    marks
      .flatMap((mark, i) => {
        const note = mark && (mark.note || (mark.status === 'graded' ? '' : mark.status));
        return note ? [`${assignments[i]?.id}: ${note}`] : [];
      })
      .join('\n'),
    ...(hasBonus ? [score === null ? null : bonus] : []),
    ...grouped.map((i) => marks[i]?.group ?? ''),
  ]);
  return csvText(header, rows, options);
}
