import { LabsError } from '../../base/errors.ts';
import { groupsOf } from '../../base/group-by.ts';
import { roundPoints } from '../../runner/verdict/points.ts';
import type { SubmissionGrade } from '../grades/class-document.ts';
import { shownPerson } from '../people/keys.ts';
import { type CsvOptions, csvText } from './csv-text.ts';
import { moodleFeedback } from './feedback.ts';
import { type CappedScore, type Gradebook, whyNoMark } from './gradebook.ts';

export interface MoodleRequest extends CsvOptions {
  /** `email`, or `id` for Moodle's ID number. */
  by: 'email' | 'id';
  /** False writes even a score above the run's points, which is otherwise taken for Moodle's maximum. */
  scale?: boolean | undefined;
}

const KEY_COLUMNS = { email: 'Email address', id: 'ID number' } as const;

/**
 * A file for Moodle's grade import. Grade and feedback always go together, because importing feedback alone would lose
 * grades. A student without a score is left out, because Moodle takes an empty grade for a grade.
 *
 * @throws LabsError when a student with a score has no such key, or shares it.
 */
export function moodleCsv(gradebook: Gradebook, request: MoodleRequest): string {
  const { by, hasBom } = request;
  return csvText([KEY_COLUMNS[by], 'Grade', 'Feedback comments'], rowsOf(gradebook, request), { hasBom });
}

/** The same for several assignments, each with its two columns. A student who lacks one of the scores is left out. */
export function moodleTermCsv(
  gradebooks: readonly (Gradebook & { title: string | undefined })[],
  request: MoodleRequest,
): { text: string; leftOut: string[] } {
  const { by, hasBom } = request;
  const rows = gradebooks.flatMap((gradebook) => rowsOf(gradebook, request));
  const students = groupsOf(rows, ([key]) => key.toLowerCase()).map((own) => ({
    key: own[0][0],
    cells: own.flatMap(([, ...cells]) => cells),
    hasAll: own.length === gradebooks.length,
  }));
  const header = [KEY_COLUMNS[by], ...gradebooks.flatMap(({ title = '' }) => [title, `${title} (Feedback)`])];
  const complete = students.filter(({ hasAll }) => hasAll).map(({ key, cells }) => [key, ...cells]);
  return {
    text: csvText(header, complete, { hasBom }),
    leftOut: students.filter(({ hasAll }) => !hasAll).map(({ key }) => key),
  };
}

/** The scores that these files lower. One grade above the maximum would make Moodle refuse the whole import. */
export function cappedScores({ submissions }: Gradebook, { scale }: MoodleRequest): CappedScore[] {
  return submissions.flatMap((grade) => {
    const [score, maximum] = [roundPoints(grade.score ?? 0), writtenScore(grade, scale)];
    return score > maximum && whyNoMark(grade) === undefined ? { student: shownPerson(grade), score, maximum } : [];
  });
}

function writtenScore({ score, points }: SubmissionGrade, scale: MoodleRequest['scale']): number {
  return roundPoints(scale === false ? (score ?? 0) : Math.min(score ?? 0, points));
}

function rowsOf(
  { submissions }: Gradebook,
  { by, scale }: MoodleRequest,
): [key: string, score: number, feedback: string][] {
  const scored = submissions.filter((grade) => whyNoMark(grade) === undefined);
  const nameless = scored.filter((entry) => keyOf(entry, by) === '');
  if (nameless.length > 0) {
    throw new LabsError(
      'no-email',
      `no ${by === 'id' ? 'ID number' : by} is known for ${nameless.map(({ id }) => id).join(', ')}, so Moodle could not find them`,
      {
        hint: 'fill in the assignment’s grading worksheet instead, with --roster FILE',
      },
    );
  }
  const keys = scored.map((entry) => keyOf(entry, by).toLowerCase());
  const twice = keys.find((key, i) => keys.indexOf(key) !== i);
  if (twice !== undefined) {
    throw new LabsError('same-key', `several students have the ${by} ${twice}, so one would get the grade of another`, {
      hint: 'correct the roster, and give it to `labs grade` again',
    });
  }
  return scored.map((entry) => [keyOf(entry, by), writtenScore(entry, scale), moodleFeedback(entry)]);
}

/** A participant's number belongs to one assignment, and an account to its platform. Either may be somebody else's ID number. */
function keyOf({ id, student }: SubmissionGrade, by: MoodleRequest['by']): string {
  if (by === 'email') return student.email ?? '';
  return (
    student.student_number ??
    ([student.moodle_participant, student.github_username, student.canvas_id].includes(id) ? '' : id)
  );
}
