/**
 * True in the gate: `.ci/run` without `--all`. The gate leaves out the slowest tests, and every other run has them all. A
 * test that is left out is never defined, so it does not count as skipped.
 */
export const IS_GATE = process.env.LABS_GATE !== undefined;

/** Files that the gate leaves out whole. */
export const SLOW_FILES = [
  'tests/long/release/bench.test.ts',
  'tests/long/release/class-of-150.test.ts',
  'tests/long/release/class-of-40.test.ts',
  'tests/long/compare/compare.test.ts',
  'tests/long/execution/cpu-limit.test.ts',
  'tests/long/failures/go-stalls.test.ts',
  'tests/long/sdk/as-at-home.test.ts',

  'tests/long/sdk/originals.test.ts',
  'tests/long/labs/public-habits.test.ts',
  'tests/long/sdk/race-suite.test.ts',
  'tests/long/sdk/randomness.test.ts',
  'tests/long/submission/shorten-jumps.test.ts',
  'tests/long/testkit/standstill.test.ts',
  'tests/long/labs/student-bugs.test.ts',
  'tests/long/release/go-versions.test.ts',
  'tests/long/class/growing-run.test.ts',
  'tests/long/release/handout-class-of-10.test.ts',
  'tests/long/class/handout-ports.test.ts',
  'tests/long/selfcheck/mechanical-bugs.test.ts',
  'tests/long/prints/go.test.ts',
  'tests/long/class/shards.test.ts',
  'tests/long/testkit/shortcuts.test.ts',
  'tests/long/cli/terminal.test.ts',
  'tests/long/report/go-log.test.ts',
  'tests/long/ui/class.test.ts',
  'tests/long/ui/course-failure.test.ts',
  'tests/long/ui/divergence.test.ts',
  'tests/long/ui/go.test.ts',
  'tests/long/ui/lecture.test.ts',
  'tests/long/ui/prints.test.ts',
  'tests/long/ui/run-pages.test.ts',
  'tests/long/release/whole-term.test.ts',
];

type RowFilter<Row> = (row: Row, index: number) => boolean;

/** The rows of a table that this run tests: all of them, or in the gate those that the filter keeps. */
export function sampled<Row>(rows: readonly Row[], isInGate: RowFilter<Row>): readonly Row[] {
  return IS_GATE ? rows.filter(isInGate) : rows;
}

/** Keeps the first row, and every nth after it. */
export function everyNth(n: number): RowFilter<unknown> {
  return (_, index) => index % n === 0;
}
