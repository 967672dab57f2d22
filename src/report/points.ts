import type { LoadedConfig } from '../config/load-config.ts';
import type { Config } from '../config/schema.ts';
import type { RunResult } from '../execution/run-result.ts';
import { testsOf } from '../labs/courses/course.ts';
import { isInSuite } from '../labs/courses/suite.ts';
import type { LabTest } from '../testkit/lab-test/lab-test.ts';

export type ScoringRule = Config['grade']['rule'];

/** A part of the course, with the points of its tests. */
export interface GradedPart {
  id: string;
  title: string;
  /** Sum without the optional tests. */
  points: number;
  tests: GradedTest[];
}

export interface GradedTest {
  id: string;
  title: string;
  points: number;
  /** The test's points are added to the part's points. */
  isOptional: boolean;
}

/**
 * A part with the tests of the config's suite, and the points that the config gives them. A part that has no points in
 * the config has no tests here.
 */
export function gradedPart(
  id: string,
  { course, parts, suite }: Pick<LoadedConfig, 'course' | 'parts' | 'suite'>,
): GradedPart {
  const part = parts[id];
  const listed = testsOf(course, id).filter((test) => part?.tests[test.id] !== undefined);
  const graded = (test: LabTest): GradedTest => ({
    id: test.id,
    title: test.title,
    points: part?.tests[test.id] ?? 0,
    isOptional: part?.optional.includes(test.id) ?? false,
  });
  const leftOut = listed.filter((test) => !isInSuite(test, suite)).map(graded);
  const less = leftOut.map(({ points, isOptional }) => (isOptional ? 0 : -points));
  return {
    id,
    title: part?.title ?? course.parts.find((each) => each.id === id)?.title ?? id,
    points: less.length === 0 ? (part?.points ?? 0) : sumPoints([part?.points ?? 0, ...less]),
    tests: listed.filter((test) => isInSuite(test, suite)).map(graded),
  };
}

/**
 * The meaning of a run's status for points. `failed`: the submission is at fault. `undecided`: the harness failed or a
 * checker could not decide, which says nothing about the submission. `skipped`: the test was not run.
 */
export type Verdict = 'passed' | 'failed' | 'undecided' | 'skipped';

export const VERDICTS: Readonly<Record<RunResult['status'], Verdict>> = {
  passed: 'passed',
  failed: 'failed',
  timeout: 'failed',
  livelock: 'failed',
  crashed: 'failed',
  oom: 'failed',
  'build-error': 'failed',
  inconclusive: 'undecided',
  'harness-error': 'undecided',
  skipped: 'skipped',
};

/**
 * The share of a test's points that its runs earn, one run per seed. Undefined while a run is undecided or was skipped,
 * because points are then neither given nor taken.
 */
export function earnedShare(statuses: readonly RunResult['status'][], rule: ScoringRule): number | undefined {
  const verdicts = statuses.map((status) => VERDICTS[status]);
  if (verdicts.length === 0 || !verdicts.every(isDecided)) return undefined;
  const passed = verdicts.filter((verdict) => verdict === 'passed').length;
  switch (rule.kind) {
    case 'all':
      return passed === verdicts.length ? 1 : 0;
    case 'k-of-n':
      // Students may run fewer seeds than the number with which the class is graded.
      return passed >= Math.min(rule.k, verdicts.length) ? 1 : 0;
    case 'proportional':
      return passed / verdicts.length;
  }
}

/** Tells whether a verdict says anything about the submission. */
export function isDecided(verdict: Verdict): boolean {
  return verdict === 'passed' || verdict === 'failed';
}

export function sumPoints(points: readonly number[]): number {
  return roundPoints(points.reduce((sum, each) => sum + each, 0));
}

/** Rounds points to two decimals, as gradebooks do. */
export function roundPoints(points: number): number {
  return Math.round(points * 100) / 100;
}
