import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { roundPoints, sumPoints, withPointsOfStaff } from '../../verdict/points.ts';
import { covers, overriderOf, targetIdOf, WHOLE } from '../record/adjustment-targets.ts';
import type { Adjustment } from '../record/journal-record.ts';
import type { AppliedAdjustment, SubmissionGrade, TestGrade } from './class-document.ts';

type Points = Pick<SubmissionGrade, 'tests' | 'parts' | 'earned' | 'adjustments'>;

/** Applies a student's adjustments: those of tests, then of parts, then of the whole. The score does not fall below 0. */
export function adjustedPoints(byTests: Points, valid: readonly Adjustment[]): Points {
  if (valid.length === 0) return byTests;
  const adjustments: AppliedAdjustment[] = [];
  const adjust = (id: string, worth: number, before: number): number => {
    const rows = valid.filter(({ target }) => target?.id === id);
    const own = rows.find((each) => overriderOf(each, rows) === undefined);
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
    return withPointsOfStaff(test, adjust(test.id, test.points, test.earned));
  });
  const parts = byTests.parts.map((part) => ({
    ...part,
    earned: adjust(part.id, part.points, earnedBy(tests.filter(({ id }) => partOf(id) === part.id))),
  }));
  let earned = adjust(WHOLE, sumPoints(parts.map(({ points }) => points)), earnedBy(parts));
  // A bonus comes first, so that only the sum is kept from falling below 0.
  for (const { points, reason } of valid.filter(({ target }) => !target).sort((a, b) => b.points - a.points)) {
    const before = earned;
    earned = Math.max(0, sumPoints([before, points]));
    const change = roundPoints(earned - before);
    adjustments.push({ change, ...(change !== roundPoints(points) && { asked: points }), reason });
  }
  return { tests, parts, earned, ...(adjustments.length > 0 && { adjustments }) };
}

/** The tests whose points the staff have not set, by themselves or with their part. */
export function unadjustedTests({ tests, adjustments = [] }: Pick<Points, 'tests' | 'adjustments'>): TestGrade[] {
  return tests.filter(({ id }) => !adjustments.some((each) => covers(targetIdOf(each), id)));
}

/** The tests that neither a verdict nor the staff have decided. */
export function openTests(grade: Pick<Points, 'tests' | 'adjustments'>): TestGrade[] {
  return unadjustedTests(grade).filter(({ status }) => status === 'incomplete');
}

/** Tells whether the staff have set the points of this very test. */
export function isSetByStaff({ adjustments = [] }: Pick<Points, 'adjustments'>, testId: string): boolean {
  return adjustments.some(({ target }) => target?.id === testId);
}

/** Tells whether the staff have answered any suspicion about a submission: with 0 points, or by setting its whole score. */
export function isReviewed({ adjustments = [] }: Pick<Points, 'adjustments'>): boolean {
  return adjustments.some(({ target, change, asked = change }) => (target ? target.id === WHOLE : asked === 0));
}

/** A student's adjustments in words, one line each. */
export function adjustmentLines({ adjustments = [] }: Pick<Points, 'adjustments'>): string[] {
  return adjustments.map((adjustment) => {
    const outer = overriderOf(adjustment, adjustments)?.target;
    const limit = outer === undefined ? '' : `, but their points for ${shownTarget(outer)} count instead`;
    return `the staff ${decisionOf(adjustment)}${limit}: ${adjustment.reason}`;
  });
}

function shownTarget({ id }: { id: string }): string {
  return id === WHOLE ? 'the score' : id;
}

function decisionOf({ target, change }: AppliedAdjustment): string {
  if (target !== undefined) return `set ${shownTarget(target)} to ${target.earned} of ${target.points}`;
  if (change === 0) return 'left the score unchanged';
  return `${change > 0 ? 'added' : 'deducted'} ${Math.abs(change)} ${Math.abs(change) === 1 ? 'point' : 'points'}`;
}
