import { known } from '../../base/assert.ts';
import { referencePath } from '../../base/reference-path.ts';
import { testsOf } from '../../labs/courses/course.ts';
import { findSubmission } from '../../languages/find-submission.ts';
import type { LoadedConfig } from '../../runner/config/load-config.ts';
import { runPlan } from '../../runner/execution/run-plan.ts';
import type { LoadedSubmission } from '../../runner/submission/loaded-submission.ts';
import type { LoadOptions } from '../../runner/submission/submission.ts';
import { type FinishedRun, isFailure, type PlannedRun, type RunResult } from '../../runner/verdict/run-result.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import { presetThatCounts } from '../../testkit/lab-test/policy.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { LabBug } from './planted-bug.ts';

/** Least share of the seeds on which a part must catch a planted bug. */
const CATCH_SHARE_MIN = 0.95;

/** A test that failed with a planted bug, or warned of it, on one seed. */
interface Catch {
  test: string;
  seed: number;
  /** Name of the broken property. */
  property: string;
  isExpected: boolean;
  /** Number of events until the failure. */
  events: number;
}

export interface BugEntry {
  id: string;
  name: string;
  part: string;
  isControl: boolean;
  /**
   * True when the directed test lost its points on every seed, and the part on 95 % of them. Always false for a control.
   */
  caught: boolean;
  /** The same as `caught`, counting only properties that the bug breaks. */
  asExpected: boolean;
  /** True when the directed test reported the bug on every seed, but on some only as a warning. */
  onlyWarned: boolean;
  scenario: string;
  /** Number of seeds on which the part caught the bug. The second count is of expected properties only. */
  partCaught: number;
  partCaughtAsExpected: number;
  seeds: number;
  /** Tests that failed, the directed test first. */
  tests: readonly string[];
  /** The same tests, with the seeds on which each of them caught the bug. */
  catches: readonly CatchesOfTest[];
  /** Tests that only warned of the bug on some seed, which costs no points. */
  warnedBy: readonly string[];
  /** The properties that were reported as broken. */
  properties: readonly string[];
  /** Number of events until the directed test failed, median over the seeds; null when the test never failed. */
  events: number | null;
}

/** A cell of the matrix of tests and bugs: the number of times that one test caught one bug. */
export interface CatchesOfTest {
  test: string;
  /** Number of seeds with which the test ran, on which it failed, and on which it failed for an expected property. */
  runs: number;
  seeds: number;
  seedsAsExpected: number;
  /** Number of events until the failure, median over the seeds. */
  events: number;
}

export interface SelfcheckOptions {
  config: LoadedConfig;
  /** Seeds for the directed test of each bug. */
  seeds: readonly number[];
  /** Number of these seeds for the other tests of the bug's part. */
  partSeeds: number;
}

/** Builds our solution for some tests. */
export function loadSolution(
  config: LoadedConfig,
  tests: readonly LabTest[],
  options: LoadOptions,
): Promise<LoadedSubmission> {
  return findSubmission(referencePath('labs'), config).load([...new Set(tests.map(({ entry }) => entry))], options);
}

/** Runs a planted bug against its directed test and the rest of its part, and judges the runs as grading does. */
export async function checkBug(bug: LabBug, options: SelfcheckOptions): Promise<BugEntry> {
  const { config, seeds } = options;
  const { course, limits } = config;
  // One test shows that a bug is caught, but only all of them show that a control passes.
  const partSeeds = bug.control === undefined ? options.partSeeds : Math.max(1, options.partSeeds);
  const isScenario = ({ id }: LabTest) => id === bug.scenario;
  const directed = testsOf(course, partOf(bug.scenario)).filter(isScenario);
  const others = partSeeds === 0 ? [] : testsOf(course, bug.part).filter((test) => !isScenario(test));
  const submission = await loadSolution(config, [...directed, ...others], { patches: bug.patches });
  const plannedRuns: PlannedRun[] = [
    ...seeds.flatMap((seed) => directed.map((test) => ({ test, seed }))),
    ...seeds.slice(0, partSeeds).flatMap((seed) => others.map((test) => ({ test, seed }))),
  ];
  const results = await runPlan({ submission, plannedRuns, jobs: 1, limits, consoleFd: undefined, judges: true });
  const catches = results.flatMap((result) => catchOf(bug, result, isFailure(result.run) ? result.run.failure : null));
  const warnings = results.flatMap((result) => catchOf(bug, result, warningOf(result.run)));
  return entryOf(bug, catches, warnings, { seeds: seeds.length, partSeeds });
}

function warningOf({ failure, findings = [] }: RunResult): RunFailure | null {
  return (failure === null && findings.find(({ reason }) => presetThatCounts(reason) === 'strict')) || null;
}

function catchOf(bug: LabBug, { plannedRun: { test, seed }, run }: FinishedRun, failure: RunFailure | null): Catch[] {
  if (failure === null) return [];
  const { property } = failure;
  return [{ test: test.id, seed, property, isExpected: bug.expected.includes(property), events: run.events }];
}

function entryOf(
  { id, name, part, scenario, control }: LabBug,
  catches: readonly Catch[],
  warnings: readonly Catch[],
  { seeds, partSeeds }: { seeds: number; partSeeds: number },
): BugEntry {
  const isControl = control !== undefined;
  const directed = (some: readonly Catch[]) => some.filter(({ test }) => test === scenario);
  const isCaught = (some: readonly Catch[]) =>
    seedsOf(directed(some)) === seeds && seedsOf(some) >= CATCH_SHARE_MIN * seeds;
  const asExpected = isControl ? catches.length === 0 : isCaught(expected(catches));
  const tests = [...new Set([...directed(catches), ...catches].map(({ test }) => test))];
  const byTest = tests.map((test): CatchesOfTest => {
    const own = catches.filter((each) => each.test === test);
    const events = own.map((each) => each.events).sort((a, b) => a - b);
    return {
      test,
      runs: test === scenario ? seeds : partSeeds,
      seeds: own.length,
      seedsAsExpected: expected(own).length,
      events: known(events[Math.floor(events.length / 2)], 'run that caught the bug'),
    };
  });
  return {
    id,
    name,
    part,
    isControl,
    caught: !isControl && isCaught(catches),
    asExpected,
    onlyWarned: !asExpected && directed(expected([...catches, ...warnings])).length === seeds,
    scenario,
    partCaught: seedsOf(catches),
    partCaughtAsExpected: seedsOf(expected(catches)),
    seeds,
    tests,
    catches: byTest,
    warnedBy: [...new Set(warnings.map(({ test }) => test))],
    properties: [...new Set(catches.map(({ property }) => property))].sort(),
    events: byTest.find(({ test }) => test === scenario)?.events ?? null,
  };
}

function expected(catches: readonly Catch[]): Catch[] {
  return catches.filter(({ isExpected }) => isExpected);
}

function seedsOf(catches: readonly Catch[]): number {
  return new Set(catches.map(({ seed }) => seed)).size;
}
