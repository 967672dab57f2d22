import { roundPoints, sumPoints } from '../../report/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { targetsOf, WHOLE } from '../record/adjustment-targets.ts';
import type { GradeSpec } from '../record/grade-spec.ts';
import type { Adjustment, ClassEntry } from '../record/journal-record.ts';
import type { AppliedAdjustment, SubmissionGrade, TestGrade } from './class-document.ts';

type Points = Pick<SubmissionGrade, 'tests' | 'parts' | 'earned' | 'adjustments'>;

/** The reason why the staff have to look at a student's adjustments again. */
export function adjustmentReviewItem({ adjustments = [], digest }: ClassEntry, spec: GradeSpec): string | undefined {
  const namesOf = (isMeant: (each: Adjustment) => unknown) =>
    adjustments
      .filter(isMeant)
      .map(({ target }) => target?.id ?? 'the score')
      .join(', ');
  const gone = namesOf(({ target }) => target && !targetsOf(spec).has(target.id));
  if (gone !== '')
    return `the staff have adjusted ${gone}, which is no longer graded: withdraw that with empty points in --adjustments`;
  const outdated = namesOf((each) => each.digest !== digest);
  if (outdated === '') return undefined;
  return `the code has changed since the staff adjusted ${outdated}: in --adjustments, confirm that with a new reason, or withdraw it with empty points`;
}

/** Applies a student's adjustments: those of tests, then of parts, then of the whole. The score does not fall below 0. */
export function adjustedPoints(byTests: Points, { adjustments: all, digest }: ClassEntry): Points {
  const valid = all?.filter((each) => each.digest === digest) ?? [];
  if (valid.length === 0) return byTests;
  const adjustments: AppliedAdjustment[] = [];
  const adjust = (id: string, worth: number, before: number): number => {
    const own = valid.find(({ target }) => target?.id === id);
    if (own?.target === undefined) return before;
    // A granted test stays granted when a recount changes what it is worth.
    const earned = roundPoints(own.target.points === 0 ? own.points : (own.points * worth) / own.target.points);
    adjustments.push({
      target: { id, earned, points: worth },
      change: roundPoints(earned - before),
      reason: own.reason,
    });
    return earned;
  };
  const earnedBy = (some: readonly { earned: number }[]) => sumPoints(some.map(({ earned }) => earned));
  const tests = byTests.tests.map((test): TestGrade => {
    if (!valid.some(({ target }) => target?.id === test.id)) return test;
    const earned = adjust(test.id, test.points, test.earned);
    return {
      ...test,
      earned,
      status: earned === 0 ? 'failed' : earned < roundPoints(test.points) ? 'partly' : 'passed',
    };
  });
  const parts = byTests.parts.map((part) => ({
    ...part,
    earned: adjust(part.id, part.points, earnedBy(tests.filter(({ id }) => partOf(id) === part.id))),
  }));
  const whole = adjust(WHOLE, sumPoints(parts.map(({ points }) => points)), earnedBy(parts));
  const added = valid.find(({ target }) => target === undefined);
  const earned = Math.max(0, sumPoints([whole, added?.points ?? 0]));
  if (added !== undefined) adjustments.push({ change: roundPoints(earned - whole), reason: added.reason });
  return { tests, parts, earned, ...(adjustments.length > 0 && { adjustments }) };
}

/** The tests whose points the staff have not set, by themselves or with their part. */
export function unadjustedTests({ tests, adjustments = [] }: Pick<Points, 'tests' | 'adjustments'>): TestGrade[] {
  const set = new Set(adjustments.map(({ target }) => target?.id));
  return tests.filter(({ id }) => ![id, partOf(id), WHOLE].some((each) => set.has(each)));
}

/** The tests that neither a verdict nor the staff have decided. */
export function openTests(grade: Pick<Points, 'tests' | 'adjustments'>): TestGrade[] {
  return unadjustedTests(grade).filter(({ status }) => status === 'incomplete');
}

/** Tells whether the staff have decided on a submission as a whole, which answers any suspicion about it. */
export function isReviewed({ adjustments = [] }: Pick<Points, 'adjustments'>): boolean {
  return adjustments.some(({ target }) => target === undefined || target.id === WHOLE);
}

/** A student's adjustments in words, one line each. */
export function adjustmentLines({ adjustments = [] }: Pick<Points, 'adjustments'>): string[] {
  return adjustments.map((adjustment) => `the staff ${decisionOf(adjustment)}: ${adjustment.reason}`);
}

function decisionOf({ target, change }: AppliedAdjustment): string {
  if (target !== undefined)
    return `set ${target.id === WHOLE ? 'the score' : target.id} to ${target.earned} of ${target.points}`;
  if (change === 0) return 'left the score unchanged';
  return `${change > 0 ? 'added' : 'deducted'} ${Math.abs(change)} ${Math.abs(change) === 1 ? 'point' : 'points'}`;
}
