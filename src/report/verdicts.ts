import { type JudgedTest, judge } from './judgement.ts';
import type { TestReport, Verdicts } from './schema.ts';

/** The counts for programs, which have each suite by itself; undefined if the course does not tell its own tests from ours. */
export function suiteCounts(runs: readonly TestReport[], year: number | undefined): Verdicts | undefined {
  if (!runs.some(({ suite }) => suite !== undefined)) return undefined;
  const testsOf = (wanted: TestReport['suite']) =>
    judge({ parts: [{ tests: runs.filter(({ suite }) => suite === wanted) }] }).tests;
  const passes = ({ course }: JudgedTest) => course === undefined || course.verdict === 'passed';
  const count = (tests: readonly JudgedTest[], holds = passes) => ({
    passed: tests.filter(holds).length,
    tests: tests.length,
  });
  const ports = testsOf('course');
  // The course has no verdict on a test that has run only with holds.
  const handout = testsOf('handout').filter(({ course }) => course !== undefined);
  const hasPassed = ({ verdict }: JudgedTest): boolean => verdict === 'passed';
  const extra = testsOf('extra');
  const scenarios = extra.filter((test) => test.runs[0]?.isScenario);
  const stricter = extra.filter((test) => !scenarios.includes(test));
  return {
    course: count(ports),
    ...(year && { year }),
    ...(handout.length > 0 && { handout: count(handout) }),
    extra: count(stricter, hasPassed),
    ...(scenarios.length > 0 && { scenarios: count(scenarios, hasPassed) }),
    furtherFailures: ports.filter((test) => passes(test) && test.verdict === 'failed').length,
  };
}

/** Tells whether the course's tester would pass a run. It has no say on a run that it could not have made. */
export function passesCourse({ courseStatus }: TestReport): boolean {
  return courseStatus === undefined || courseStatus === 'passed';
}

/** The name has the year, because the course's tests may have changed since we ported them. 2023 counts as 2022. */
export function portsName(year: number | undefined): string {
  return `versions of the ${year === 2022 ? '2022–23' : (year ?? 'course’s')} tests`;
}

/**
 * `The course’s tests: 10 of 10. Our versions of the 2026 tests: 10 of 10. Our stricter tests: 9 of 11.`
 *
 * @param isGo true for code in Go, whose author has the course's own tests, and must not take our ports for them.
 */
export function verdictsText(
  { course, year, handout, extra, scenarios, furtherFailures }: Verdicts,
  isGo = false,
): string {
  const namesPorts = isGo || handout !== undefined;
  const ports = namesPorts ? `Our ${portsName(year)}` : 'The course’s tests';
  return [
    handout && `The course’s tests: ${handout.passed} of ${handout.tests}.`,
    course.tests > 0 && `${ports}: ${course.passed} of ${course.tests}.`,
    extra.tests > 0 && `Our stricter tests: ${extra.passed} of ${extra.tests}.`,
    scenarios && `Scenarios: ${scenarios.passed} of ${scenarios.tests}.`,
    furtherFailures > 0 &&
      `Our stricter checks fail in ${furtherFailures} of ${namesPorts ? 'our versions' : 'the course’s tests'}.`,
  ]
    .filter(Boolean)
    .join(' ');
}

/** A default run has fewer seeds, and needs no count of them. */
const COUNTED_SEEDS_MIN = 20;

/**
 * The number of seeds with which all of the course's tests pass, in words; undefined for too few seeds. It predicts nothing
 * about the course's grader, because a real machine has other rates of rare interleavings.
 */
export function seedsText(runs: readonly TestReport[]): string | undefined {
  const own = runs.filter(({ courseStatus }) => courseStatus !== undefined);
  const seeds = new Set(own.map(({ seed }) => seed));
  if (seeds.size < COUNTED_SEEDS_MIN || own.some(({ status }) => status === 'skipped')) return undefined;
  const passed = seeds.size - new Set(own.filter((run) => !passesCourse(run)).map(({ seed }) => seed)).size;
  return `In the simulation, ${passed} of ${seeds.size} seeds pass all of the course’s tests that ran.`;
}
