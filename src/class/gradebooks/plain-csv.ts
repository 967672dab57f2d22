import { roundPoints } from '../../runner/verdict/points.ts';
import { adjustmentLines } from '../grades/adjusted-points.ts';
import { bonusOf, mayHaveBonus } from '../grades/bonus.ts';
import type { RunIdentity, SubmissionGrade } from '../grades/class-document.ts';
import { EXCUSE, waiverLines } from '../grades/shown-student.ts';
import { isExcused } from '../people/keys.ts';
import { type Cell, type CsvOptions, csvText } from './csv-text.ts';
import type { Gradebook } from './gradebook.ts';

/** The columns have the names of nbgrader's export where it has the same column, because people have scripts that read them. */
const COLUMNS: Readonly<Record<string, (grade: SubmissionGrade, run: RunIdentity) => Cell>> = {
  assignment: (_, run) => run.assignment ?? run.parts.join(' '),
  student_id: ({ id }) => id,
  name: ({ student }) => student.name ?? '',
  email: ({ student }) => student.email ?? '',
  status: ({ status }) => status,
  raw_score: ({ earned, score }) => (score === null ? null : roundPoints(earned)),
  late_submission_penalty: ({ earned, score }) => (score === null ? null : roundPoints(earned - score)),
  score: ({ score }) => (score === null ? null : roundPoints(score)),
  max_score: ({ points }) => roundPoints(points),
  late_days_used: ({ late }) => late?.lateDaysUsed ?? null,
  note: (grade) =>
    [
      isExcused(grade) && EXCUSE,
      grade.problem,
      ...waiverLines(grade),
      ...adjustmentLines(grade),
      grade.late?.explanation,
    ]
      .filter(Boolean)
      .join('; '),
};

/**
 * The text of `grades.csv`: one row per submission, ending with the points of each part, and the bonus if there is any. A score that is not decided
 * yet is blank.
 */
export function plainCsv({ run, submissions }: Gradebook, options: CsvOptions): string {
  const hasBonus = submissions.some(mayHaveBonus);
  const row = (entry: SubmissionGrade) => [
    ...Object.values(COLUMNS).map((cellOf) => cellOf(entry, run)),
    ...run.parts.map((id) => {
      const part = entry.parts.find((candidate) => candidate.id === id);
      return part === undefined || entry.score === null ? null : roundPoints(part.earned);
    }),
    ...(hasBonus ? [entry.score === null ? null : bonusOf(entry)] : []),
  ];
  return csvText(
    [...Object.keys(COLUMNS), ...run.parts, ...(hasBonus ? ['bonus'] : [])],
    submissions.map(row),
    options,
  );
}
