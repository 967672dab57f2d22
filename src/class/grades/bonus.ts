// The bonus in a grade. It is derived from the tests and the adjustments, so the grades of every release have it.

import { type Mark, markOfScore } from '../../report/mark.ts';
import { roundPoints, sumPoints } from '../../runner/verdict/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { WHOLE } from '../record/adjustment-targets.ts';
import type { SubmissionGrade } from './class-document.ts';

type Grade = Pick<SubmissionGrade, 'tests' | 'parts' | 'points' | 'earned' | 'score' | 'adjustments'>;
type Part = Grade['parts'][number];

/** The part of the score that comes from optional tests, and from points that the staff have added. Lateness reduces it, too. */
export function bonusOf(grade: Grade): number {
  const { parts, points, earned, score, adjustments = [] } = grade;
  if (!score) return 0;
  const set = adjustments.find(({ target }) => target?.id === WHOLE)?.target;
  const ofTests = sumPoints(parts.map((part) => bonusOfPart(grade, part)));
  const added = adjustments.flatMap(({ target, change }) => (target === undefined && change > 0 ? change : []));
  const bonus = sumPoints([set === undefined ? ofTests : Math.max(0, set.earned - points), ...added]);
  return roundPoints(Math.min(1, bonus / earned) * score);
}

/** Undefined without a score. */
export function markOfGrade(grade: Grade): Mark | undefined {
  return grade.score === null ? undefined : markOfScore(grade.score, grade.points, bonusOf(grade));
}

export function markOfPart(grade: Grade, part: Part): Mark {
  return markOfScore(part.earned, part.points, bonusOfPart(grade, part));
}

/** True if a grade has a bonus, or could have had one. The formats for programs then tell it. */
export function mayHaveBonus(grade: Grade): boolean {
  return grade.tests.some(({ isOptional }) => isOptional) || bonusOf(grade) > 0;
}

/** Of the points that the staff have set, only those above the maximum are a bonus. */
function bonusOfPart({ tests, adjustments = [] }: Grade, { id, earned, points }: Part): number {
  if (adjustments.some(({ target }) => target?.id === id)) return Math.max(0, sumPoints([earned, -points]));
  return sumPoints(tests.map((test) => (test.isOptional && partOf(test.id) === id ? test.earned : 0)));
}
