import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { findStudent } from '../people/find-student.ts';
import type { SubmissionGrade } from './class-document.ts';

type Condition = (grade: SubmissionGrade) => boolean;

const COMPARISONS: Record<string, (a: number, b: number) => boolean> = {
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '=': (a, b) => a === b,
};

/**
 * Parses a condition on grades: `score<max`, `score>=12.5`, `status=incomplete`. A grade without a score meets no
 * condition on scores.
 *
 * @throws LabsError for any other text.
 */
function parseCondition(text: string): Condition {
  const [, sign = '', limit = ''] = /^score\s*(<=|>=|<|>|=)\s*(max|\d+(?:\.\d+)?)$/.exec(text.trim()) ?? [];
  if (sign !== '') {
    const compare = known(COMPARISONS[sign], `comparison ${sign}`);
    return ({ score, points }) => score !== null && compare(score, limit === 'max' ? points : Number(limit));
  }
  const status = /^status\s*=\s*(graded|incomplete|missing)$/.exec(text.trim());
  if (status !== null) return (grade) => grade.status === status[1];
  throw new LabsError('bad-option', `--where expects a condition such as score<max, but got '${text}'`, {
    hint: '--where also takes conditions such as score>=12.5 and status=incomplete',
  });
}

/**
 * The submissions of these students that meet the condition.
 *
 * @throws LabsError for an unknown student, and when no submission is left.
 */
export function selectGrades(
  grades: readonly SubmissionGrade[],
  { students, where }: { students: readonly string[] | undefined; where: string | undefined },
): SubmissionGrade[] {
  const named = students?.map((text) => findStudent(grades, text));
  const meets = where === undefined ? () => true : parseCondition(where);
  const selected = grades.filter((grade) => (named?.includes(grade) ?? true) && meets(grade));
  if (selected.length > 0) return selected;
  throw new LabsError('nothing-selected', '--where and --students select no submission of the class run', {
    hint: 'loosen --where or --students; without them, all submissions are graded again',
  });
}
