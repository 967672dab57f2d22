import { exitCodeOf } from '../base/errors.ts';
import { groupsOf } from '../base/group-by.ts';
import { VERDICTS, type Verdict, verdictOn, withoutOutranked } from '../runner/verdict/points.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import type { TestReport } from './schema.ts';
import { testName } from './test-name.ts';

/** One test with all its runs. */
export interface JudgedTest {
  id: string;
  /** The name by which people know the test. */
  name: string;
  runs: readonly TestReport[];
  /** Present for a test of the handout, and for a port whose part has no such tests. */
  course: CourseVerdict | undefined;
  /** The verdict in the tally, by the course's checks and by ours. */
  verdict: Verdict;
  /** True while some of its runs are still to come. */
  isPending: boolean;
  /** True if some of its runs were never made. */
  isCutShort: boolean;
}

export interface CourseVerdict {
  verdict: Verdict;
  /** The runs that were made and judged, and those of them that fail. */
  runs: readonly TestReport[];
  failures: readonly TestReport[];
  isPending: boolean;
  isCutShort: boolean;
}

export interface Judgement {
  tests: JudgedTest[];
  /** A test that could not be judged counts as failed. */
  tally: Record<'passed' | 'failed' | 'skipped', number>;
  exitCode: number;
}

/** Gives the verdicts, the counts and the exit code of a report. The terminal, the page and CI all show these. */
export function judge({ parts }: { parts: readonly { tests: readonly TestReport[] }[] }): Judgement {
  const runs = parts.flatMap((part) => part.tests);
  const withHandout = new Set(runs.flatMap(({ id, suite }) => (suite === 'handout' ? partOf(id) : [])));
  const tests = groupsOf(runs, ({ id }) => id).map((own) =>
    judgeTest(own, withHandout.has(partOf(own[0].id)) ? 'handout' : 'course'),
  );
  const count = (...verdicts: Verdict[]) => tests.filter(({ verdict }) => verdicts.includes(verdict)).length;
  return {
    tests,
    tally: { passed: count('passed'), failed: count('failed', 'undecided'), skipped: count('skipped') },
    exitCode: exitCodeOf(tests.flatMap(statusesOf)),
  };
}

/** What a test adds to the exit code. One without any run is undecided, unless a ruling has left the verdict to our tests. */
function statusesOf({ runs }: JudgedTest): TestReport['status'][] {
  if (runs.some(({ skipReason }) => skipReason === 'not-begun')) return ['failed'];
  if (runs.some(wasMade))
    return withoutOutranked(runs)
      .filter(wasMade)
      .map(({ status }) => status);
  return runs.every(({ noVerdict }) => noVerdict !== undefined) ? [] : ['inconclusive'];
}

function wasMade({ status }: Pick<TestReport, 'status'>): boolean {
  return status !== 'skipped';
}

/** @param deciding the suite that gives the course's verdict in this part. */
function judgeTest(runs: readonly [TestReport, ...TestReport[]], deciding: TestReport['suite']): JudgedTest {
  const [first] = runs;
  const course = judgeForCourse(runs, deciding);
  const verdict = tallied(withoutOutranked(runs), ({ status }) => status);
  return {
    id: first.id,
    name: testName(first),
    runs,
    course,
    verdict,
    isCutShort: runs.some(isMissed),
    isPending: runs.some(({ skipReason }) => skipReason === 'pending'),
  };
}

/** A run that labs has stopped might have gone either way, so a test that would otherwise pass counts as skipped. */
function tallied(runs: readonly TestReport[], statusOf: (run: TestReport) => TestReport['status']): Verdict {
  const verdict = verdictOn(runs.filter((run) => !wasStopped(run)).map(statusOf));
  return verdict === 'passed' && runs.some(wasStopped) ? 'skipped' : verdict;
}

/** Tells whether a command has ended, or given up, before it made a run that its verdict needs. */
function isMissed({ skipReason }: TestReport): boolean {
  return skipReason === 'interrupted' || skipReason === 'bail' || skipReason === 'stall' || skipReason === 'limit';
}

function judgeForCourse(all: readonly TestReport[], deciding: TestReport['suite']): CourseVerdict | undefined {
  const verdictOf = ({ courseStatus = 'skipped' }: TestReport) => VERDICTS[courseStatus];
  // The course has no say on a run with another order of messages or goroutines.
  const runs = all.filter(({ suite, courseStatus }) => suite === deciding && courseStatus !== undefined);
  if (runs.length === 0) return undefined;
  return {
    verdict: tallied(runs, ({ courseStatus = 'skipped' }) => courseStatus),
    runs: runs.filter((run) => verdictOf(run) !== 'skipped'),
    failures: runs.filter((run) => verdictOf(run) === 'failed'),
    isPending: runs.some(({ skipReason }) => skipReason === 'pending'),
    isCutShort: runs.some(isMissed),
  };
}

/** Tells whether a run is a test of the handout that has failed with paused goroutines. */
export function failsWithHolds({ suite, strategy, failure }: TestReport): boolean {
  return suite === 'handout' && strategy !== undefined && failure !== null;
}
