import { runPlan } from '../execution/run-plan.ts';
import type { TestRunnerOptions } from '../execution/test-runner.ts';
import { type Course, testsOf } from '../labs/courses/course.ts';
import type { LoadedSubmission } from '../submission/loaded-submission.ts';
import { type LabTest, partOf } from '../testkit/lab-test/lab-test.ts';
import { presetThatCounts } from '../testkit/lab-test/policy.ts';
import type { RunFailure } from '../testkit/lab-test/test-run.ts';
import type { PlannedRun } from '../verdict/planned-run.ts';
import { type FinishedRun, isFailure, type RunResult } from '../verdict/run-result.ts';
import type { LabBug } from './planted-bug.ts';

/** Least share of the seeds on which a part must catch a planted bug. */
export const CATCH_SHARE_MIN = 0.95;

/** A test that failed with a planted bug, or warned of it, on one seed. */
export interface Catch {
  test: string;
  seed: number;
  /** Name of the broken property. */
  property: string;
  isExpected: boolean;
  /** Number of events until the failure. */
  events: number;
}

export interface BugReport {
  bug: LabBug;
  /** Number of seeds of the directed test. The second count is of the other tests of its part. */
  seeds: number;
  partSeeds: number;
  catches: readonly Catch[];
  /** The runs that pass, but would fail with `--strict`. */
  warnings: readonly Catch[];
  /** Number of seeds on which the directed test failed. The second count is of expected properties only. */
  scenarioCaught: number;
  scenarioCaughtAsExpected: number;
  /** Number of seeds on which at least one test failed. The second count is of expected properties only. */
  partCaught: number;
  partCaughtAsExpected: number;
}

export interface SelfcheckOptions {
  course: Course;
  /** Seeds for the directed test of each bug. */
  seeds: readonly number[];
  /** Number of these seeds for the other tests of the bug's part. */
  partSeeds: number;
  limits: TestRunnerOptions['limits'];
  load(bug: LabBug, tests: readonly LabTest[]): Promise<LoadedSubmission>;
}

/** Runs a planted bug against its directed test and the rest of its part, and judges the runs as grading does. */
export async function checkBug(bug: LabBug, options: SelfcheckOptions): Promise<BugReport> {
  const { course, seeds, limits } = options;
  // One test shows that a bug is caught, but only all of them show that a control passes.
  const partSeeds = bug.control === undefined ? options.partSeeds : Math.max(1, options.partSeeds);
  const isScenario = ({ id }: LabTest) => id === bug.scenario;
  const directed = testsOf(course, partOf(bug.scenario)).filter(isScenario);
  const others = partSeeds === 0 ? [] : testsOf(course, bug.part).filter((test) => !isScenario(test));
  const submission = await options.load(bug, [...directed, ...others]);
  const plannedRuns: PlannedRun[] = [
    ...seeds.flatMap((seed) => directed.map((test) => ({ test, seed }))),
    ...seeds.slice(0, partSeeds).flatMap((seed) => others.map((test) => ({ test, seed }))),
  ];
  const results = await runPlan({ submission, plannedRuns, jobs: 1, limits, consoleFd: undefined, judges: true });
  const catches = results.flatMap(
    (result) => catchOf(bug, result, isFailure(result.run) ? result.run.failure : null) ?? [],
  );
  const warnings = results.flatMap((result) => catchOf(bug, result, warningOf(result.run)) ?? []);
  const seedsOf = (wanted: (each: Catch) => boolean) => new Set(catches.filter(wanted).map(({ seed }) => seed)).size;
  const isDirected = ({ test }: Catch) => test === bug.scenario;
  return {
    bug,
    seeds: seeds.length,
    partSeeds,
    catches,
    warnings,
    scenarioCaught: seedsOf(isDirected),
    scenarioCaughtAsExpected: seedsOf((each) => isDirected(each) && each.isExpected),
    partCaught: seedsOf(() => true),
    partCaughtAsExpected: seedsOf(({ isExpected }) => isExpected),
  };
}

function warningOf({ failure, findings = [] }: RunResult): RunFailure | null {
  return (failure === null && findings.find(({ reason }) => presetThatCounts(reason) === 'strict')) || null;
}

function catchOf(
  bug: LabBug,
  { plannedRun: { test, seed }, run: { events } }: FinishedRun,
  failure: RunFailure | null,
): Catch | undefined {
  if (failure === null) return undefined;
  const { property } = failure;
  return { test: test.id, seed, property, isExpected: bug.expected.includes(property), events };
}

/** Tells whether a bug is caught as it should be. For a control, that means that nothing fails. */
export function isCaught(report: BugReport, isAsExpected: boolean): boolean {
  if (report.bug.control !== undefined) return report.partCaught === 0;
  const { seeds } = report;
  const [scenario, part] = isAsExpected
    ? [report.scenarioCaughtAsExpected, report.partCaughtAsExpected]
    : [report.scenarioCaught, report.partCaught];
  return scenario === seeds && part >= CATCH_SHARE_MIN * seeds;
}

/** Those of some tests that caught none of the planted bugs. */
export function idleTests(reports: readonly BugReport[], tests: readonly string[]): string[] {
  const busy = new Set(reports.flatMap(({ catches }) => catches.map(({ test }) => test)));
  return tests.filter((id) => !busy.has(id));
}

/** Tells whether a bug's own test reports it with every seed, but with some of them only as a warning. */
export function isOnlyWarnedOf(report: BugReport): boolean {
  const { bug, catches, warnings, seeds } = report;
  const reported = [...catches, ...warnings].filter(({ test, isExpected }) => test === bug.scenario && isExpected);
  return !isCaught(report, true) && reported.length === seeds;
}
