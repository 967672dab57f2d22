import { roundPoints } from '../../verdict/points.ts';
import { adjustmentLines } from '../grades/adjusted-points.ts';
import type { SubmissionGrade } from '../grades/class-document.ts';
import { type CsvOptions, csvText } from './csv-text.ts';
import type { Gradebook } from './gradebook.ts';

/**
 * Column names. They are those of nbgrader's export where it has the same column, because people have scripts that read
 * them.
 */
const COLUMNS = [
  'assignment',
  'student_id',
  'name',
  'email',
  'status',
  'raw_score',
  'late_submission_penalty',
  'score',
  'max_score',
  'late_days_used',
  'note',
] as const;

/**
 * The text of `grades.csv`: one row per submission, ending with the points of each part. A score that is not decided
 * yet is blank.
 */
export function plainCsv({ run, submissions }: Gradebook, options: CsvOptions): string {
  const assignment = run.assignment ?? run.parts.join(' ');
  const row = (entry: SubmissionGrade) => [
    assignment,
    entry.id,
    entry.student.name ?? '',
    entry.student.email ?? '',
    entry.status,
    entry.score === null ? null : roundPoints(entry.earned),
    entry.score === null ? null : roundPoints(entry.earned - entry.score),
    entry.score === null ? null : roundPoints(entry.score),
    roundPoints(entry.points),
    entry.late === null ? null : entry.late.lateDaysUsed,
    [entry.problem, ...adjustmentLines(entry), entry.late?.explanation].filter(Boolean).join('; '),
    ...run.parts.map((id) => {
      const part = entry.parts.find((candidate) => candidate.id === id);
      return part === undefined || entry.score === null ? null : roundPoints(part.earned);
    }),
  ];
  return csvText([...COLUMNS, ...run.parts], submissions.map(row), options);
}
