/**
 * True in the gate: `.ci/run` without `--all`. The gate leaves out the slowest tests, and every other run has them all. A
 * test that is left out is never defined, so it does not count as skipped.
 */
export const IS_GATE = process.env.LABS_GATE !== undefined;

/** Files that the gate leaves out whole. */
export const SLOW_FILES = [
  'tests/long/bench.test.ts',
  'tests/long/class-of-150.test.ts',
  'tests/long/class-of-40.test.ts',
  'tests/long/compare.test.ts',
  'tests/long/cpu-limit.test.ts',
  'tests/long/explanations/go-stalls.test.ts',
  'tests/long/go/as-at-home.test.ts',

  'tests/long/go/originals.test.ts',
  'tests/long/go/public-habits.test.ts',
  'tests/long/go/race-suite.test.ts',
  'tests/long/go/randomness.test.ts',
  'tests/long/go/shorten-jumps.test.ts',
  'tests/long/go/standstill.test.ts',
  'tests/long/go/student-bugs.test.ts',
  'tests/long/go/versions.test.ts',
  'tests/long/growing-run.test.ts',
  'tests/long/handout-class-of-10.test.ts',
  'tests/long/handout-ports.test.ts',
  'tests/long/mechanical-bugs.test.ts',
  'tests/long/prints/go.test.ts',
  'tests/long/shards.test.ts',
  'tests/long/shortcuts.test.ts',
  'tests/long/terminal.test.ts',
  'tests/long/go/log.test.ts',
  'tests/long/ui/class.test.ts',
  'tests/long/ui/course-failure.test.ts',
  'tests/long/ui/divergence.test.ts',
  'tests/long/ui/go.test.ts',
  'tests/long/ui/lecture.test.ts',
  'tests/long/ui/prints.test.ts',
  'tests/long/ui/run-pages.test.ts',
  'tests/long/whole-term.test.ts',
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
