import { compareRanks } from '../../base/compare-ranks.ts';
import { groupBy, groupsOf } from '../../base/group-by.ts';
import { showNumber } from '../../base/show-number.ts';
import type { FailureReport, TestReport } from '../../report/document.ts';
import { type Account, accountOf, pointsText, STUB } from '../../report/losses.ts';
import { groupByError } from '../../report/same-error.ts';
import {
  isDecided,
  roundPoints,
  sumPoints,
  VERDICTS,
  withoutOutranked,
  withPointsOfStaff,
} from '../../runner/verdict/points.ts';
import { partOf } from '../../testkit/lab-test/lab-test.ts';
import { covers, overriderOf, targetIdOf, WHOLE } from '../record/adjustment-targets.ts';
import type { Adjustment } from '../record/journal-record.ts';
import { type AppliedAdjustment, isAbsent, runsIn, type SubmissionGrade, type TestGrade } from './class-document.ts';
import { waiverLine, waiversOf } from './waivers.ts';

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

/** A student's adjustments in words, one line each. The outdated ones come last. */
export function adjustmentLines(grade: Pick<SubmissionGrade, 'adjustments' | 'outdatedAdjustments'>): string[] {
  return [...appliedLines(grade), ...outdatedLines(grade)];
}

function outdatedLines({ outdatedAdjustments = [] }: Pick<SubmissionGrade, 'outdatedAdjustments'>): string[] {
  return outdatedAdjustments.map(({ target, points, reason }) => {
    const decision = decisionOf({ ...(target && { target: { ...target, earned: points } }), change: points, reason });
    return `the staff ${decision}, and must review that again: ${reason}`;
  });
}

function appliedLines({ adjustments = [] }: Pick<Points, 'adjustments'>): string[] {
  return adjustments.map((adjustment) => {
    const outer = overriderOf(adjustment, adjustments)?.target;
    const limit = outer === undefined ? '' : `, but their points for ${shownTarget(outer)} count instead`;
    return `the staff ${decisionOf(adjustment)}${limit}: ${adjustment.reason}`;
  });
}

function shownTarget({ id }: { id: string }): string {
  return id === WHOLE ? 'the score' : id;
}

function decisionOf({ target, change, asked = change }: AppliedAdjustment): string {
  if (target !== undefined) return `set ${shownTarget(target)} to ${target.earned} of ${target.points}`;
  if (asked === 0) return 'left the score unchanged';
  const decision = `${asked > 0 ? 'added' : 'deducted'} ${pointsText(Math.abs(asked))}`;
  return asked === change ? decision : `${decision}, but a score does not fall below 0`;
}

/** A test that has not passed, whatever points the staff have given it. */
interface LostTest extends Account {
  test: TestGrade;
  points: number;
  /** The failed run that the account is about. */
  run: TestReport | undefined;
}

/** Why a test has not passed. `unrun`: grading has not come to it. */
type TestLossKind = 'error' | 'stub' | 'unbuilt' | 'undecided' | 'unrun' | 'absent';

/** One line of the calculation that leads from a submission's maximum to its score. */
export interface Loss {
  kind: TestLossKind | 'part' | 'adjustment' | 'outdated' | 'waiver' | 'late';
  /** Negative for a gain. */
  points: number;
  headline: string;
  tests: LostTest[];
}

/** The losses of a submission, for all views. They add up to its maximum less its score, or less `earned` while it has none. */
export function lossesOf(grade: SubmissionGrade): Loss[] {
  const { adjustments = [], late, earned, score } = grade;
  const line = (kind: Loss['kind'], points: number, headline: string): Loss => ({ kind, points, headline, tests: [] });
  const reasons = appliedLines(grade);
  return [
    ...lossesOfTests(grade).sort((a, b) => b.points - a.points),
    ...grade.parts.flatMap(({ id, points }) => {
      const tests = grade.tests.filter((test) => partOf(test.id) === id);
      const worth = sumPoints(tests.map((test) => (test.isOptional ? 0 : roundPoints(test.points))));
      const bonus = sumPoints(tests.map((test) => (test.isOptional ? earnedByRuns(test, grade) : 0)));
      return [
        line('part', sumPoints([points, -worth]), `the tests of ${id} add up to ${worth} points`),
        line('part', -bonus, `optional tests of ${id}`),
      ].filter((each) => each.points !== 0);
    }),
    ...adjustments.map(({ change }, place) => line('adjustment', 0 - change, reasons[place] ?? '')),
    ...outdatedLines(grade).map((headline) => line('outdated', 0, headline)),
    ...waiversOf(grade).map((waiver) => line('waiver', 0, waiverLine(waiver))),
    ...(late?.lateByMs ? [line('late', sumPoints([earned, -(score ?? earned)]), late.explanation)] : []),
  ];
}

/** Tells whether no run has decided the tests of a loss. */
export function lacksVerdict({ kind }: Pick<Loss, 'kind'>): boolean {
  return kind === 'undecided' || kind === 'unrun' || kind === 'absent';
}

/** `−2`, `+0.5` or `0`. While there is no score, neither a test without a verdict nor a late penalty has a known cost. */
export function changeText({ kind, points }: Pick<Loss, 'kind' | 'points'>, grade: SubmissionGrade): string {
  if (kind === 'outdated') return '?';
  if (lacksVerdict({ kind }) && grade.status !== 'graded') return '?';
  if (kind === 'late' && grade.score === null && grade.late?.factor !== 1) return '?';
  return signedPoints(-points);
}

export function signedPoints(change: number): string {
  return `${change < 0 ? '−' : change > 0 ? '+' : ''}${showNumber(Math.abs(change), 2)}`;
}

/** The facts about each test of a loss. A later test repeats nothing but the values that are its own. */
export function accountsOf({ headline, tests }: Loss): LostTest[] {
  return tests.map((each, place) => ({
    ...each,
    facts: [
      ...(each.headline === headline ? [] : [['observed', each.headline] as const]),
      ...each.facts.filter(([name]) => place === 0 || ['replay', 'seed', 'later'].includes(name)),
      ...(each.test.passed > 0 ? [['seeds', `${each.test.passed} of ${each.test.runs} pass`] as const] : []),
    ],
  }));
}

function earnedByRuns({ id, earned }: TestGrade, { adjustments = [] }: SubmissionGrade): number {
  return sumPoints([earned, -(adjustments.find(({ target }) => target?.id === id)?.change ?? 0)]);
}

/** A run that the student can replay comes first, then one with a proved line, and then one that shows the course's failure. */
function byUse(a: TestReport | undefined, b: TestReport | undefined): number {
  const rankOf = (run?: TestReport) =>
    [run?.failure?.replay, run?.failure?.rootCause?.place, run?.courseFailure].map((each) => Number(!each));
  return compareRanks(rankOf(a), rankOf(b));
}

function kindOfFailure({ isStub }: TestGrade, { kind }: FailureReport): TestLossKind {
  if (kind === 'build') return 'unbuilt';
  return isStub ? 'stub' : 'error';
}

function kindWithoutVerdict(grade: SubmissionGrade, runs: readonly TestReport[]): TestLossKind {
  if (isAbsent(grade)) return 'absent';
  return runs.every(({ status }) => status === 'skipped') ? 'unrun' : 'undecided';
}

function lossesOfTests(grade: SubmissionGrade): Loss[] {
  const runsOf = groupBy(runsIn(grade), ({ id }) => id);
  const lost = grade.tests.flatMap((test) => {
    const runs = withoutOutranked(runsOf.get(test.id) ?? []);
    const [run] = runs.filter(({ status }) => VERDICTS[status] === 'failed').sort(byUse);
    const isOpen = !runs.every(({ status }) => isDecided(VERDICTS[status]));
    const lack = sumPoints([roundPoints(test.points), -earnedByRuns(test, grade)]);
    if (lack === 0 && !isOpen && (run === undefined || test.points > 0)) return [];
    const failure = isOpen ? undefined : run?.failure;
    const kind = failure ? kindOfFailure(test, failure) : kindWithoutVerdict(grade, runs);
    const headlines = {
      stub: grade.untouched ?? STUB.headline,
      unbuilt: 'the code does not build',
      undecided: 'no verdict',
      unrun: 'not run',
      absent: 'not handed in',
      error: '',
    };
    const account =
      kind === 'error' && run && failure ? accountOf(run, failure) : { headline: headlines[kind], facts: [] };
    return { kind, own: { ...account, test, points: test.isOptional ? 0 : lack, run } };
  });
  const errors = groupByError(
    lost.flatMap(({ kind, own: { test, run } }) =>
      kind === 'error' && run?.failure ? { test, run, failure: run.failure } : [],
    ),
  );
  const errorOf = (test: TestGrade) => errors.findIndex((group) => group.some((each) => each.test === test));
  return groupsOf(lost, ({ kind, own }) => `${kind} ${errorOf(own.test)}`).map((group) => {
    const tests = group.map(({ own }) => own).sort((a, b) => byUse(a.run, b.run));
    const points = sumPoints(tests.map((each) => each.points));
    return { kind: group[0].kind, points, headline: tests[0]?.headline ?? '', tests };
  });
}
