import type { RunResult } from './run-result.ts';

/** How the seeds of a test earn its points. */
export type ScoringRule = { kind: 'all' } | { kind: 'k-of-n'; k: number } | { kind: 'proportional' };

/**
 * The meaning of a run's status for points. `failed`: the submission has a bug. `undecided`: the harness failed or a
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
 * The share of a test's points that its runs earn, one run per seed. Undefined while a run is still to be made, or if the share
 * depends on an undecided run, because points are then neither given nor taken.
 */
export function earnedShare(statuses: readonly RunResult['status'][], rule: ScoringRule): number | undefined {
  const verdicts = statuses.map((status) => VERDICTS[status]);
  if (verdicts.length === 0 || verdicts.includes('skipped')) return undefined;
  const count = (verdict: Verdict) => verdicts.filter((each) => each === verdict).length;
  const least = shareOf(count('passed'), verdicts.length, rule);
  const most = shareOf(count('passed') + count('undecided'), verdicts.length, rule);
  return least === most ? least : undefined;
}

function shareOf(passed: number, seeds: number, rule: ScoringRule): number {
  switch (rule.kind) {
    case 'all':
      return passed === seeds ? 1 : 0;
    case 'k-of-n':
      // Students may run fewer seeds than the number with which the class is graded.
      return passed >= Math.min(rule.k, seeds) ? 1 : 0;
    case 'proportional':
      return passed / seeds;
  }
}

/**
 * The verdict of those runs that have no say in their test's. Undecided runs do not matter if the others decide the test's points.
 * Otherwise the test has no verdict, although some of its runs may have failed.
 */
export function outrankedVerdict(statuses: readonly RunResult['status'][], rule: ScoringRule): Verdict | undefined {
  if (!statuses.some((status) => VERDICTS[status] === 'undecided')) return undefined;
  const withRest = statuses.map((status) => (status === 'skipped' ? 'inconclusive' : status));
  return earnedShare(withRest, rule) === undefined ? 'failed' : 'undecided';
}

/** Those of a report's runs that give their tests a verdict. */
export function withoutOutranked<Run extends { isOutranked?: true }>(runs: readonly Run[]): Run[] {
  return runs.filter(({ isOutranked }) => !isOutranked);
}

/** One failed run fails a test. A run that was not made is neither a pass nor a failure, so any other run outranks it. */
const PRECEDENCE: readonly Verdict[] = ['failed', 'undecided', 'passed', 'skipped'];

/** The verdict on some runs of one test. */
export function verdictOn(statuses: readonly RunResult['status'][]): Verdict {
  return PRECEDENCE.find((verdict) => statuses.some((status) => VERDICTS[status] === verdict)) ?? 'skipped';
}

/** The one of a test's seeds whose failure is explained: the first that the course's checks see, or else the first. */
export function leadingFailure<Seed>(
  seeds: readonly Seed[],
  runOf: (seed: Seed) => Pick<RunResult, 'status' | 'courseStatus'> | undefined,
): Seed | undefined {
  const failed = seeds.filter((seed) => VERDICTS[runOf(seed)?.status ?? 'skipped'] === 'failed');
  return failed.find((seed) => runOf(seed)?.courseStatus !== 'passed') ?? failed[0];
}

/** The status of a test in a class's grades. */
export function statusOfShare(share: number | undefined): 'passed' | 'partly' | 'failed' | 'incomplete' {
  return share === undefined ? 'incomplete' : share === 0 ? 'failed' : share < 1 ? 'partly' : 'passed';
}

/** A test whose points the staff have set, whatever its runs say. */
export function withPointsOfStaff<Test extends { points: number }>(test: Test, earned: number): Test {
  return { ...test, earned, status: statusOfShare(earned && earned / roundPoints(test.points)) };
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
