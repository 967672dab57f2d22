import { groupBy } from '../base/group-by.ts';
import type { TestReport, Verdicts } from './schema.ts';

/** The verdicts of some runs; undefined if their course does not tell its own tests from ours. */
export function verdictsOf(runs: readonly TestReport[], year: number | undefined): Verdicts | undefined {
  if (!runs.some(({ suite }) => suite !== undefined)) return undefined;
  const ofCourse = byTest(runs.filter(({ suite }) => suite === 'course'));
  const extra = byTest(runs.filter(({ suite }) => suite === 'extra'));
  const handout = byTest(runs.filter(({ suite }) => suite === 'handout'));
  const passing = ofCourse.filter((own) => own.every(passesCourse));
  return {
    course: { passed: passing.length, tests: ofCourse.length },
    ...(year && { year }),
    ...(handout.length > 0 && {
      handout: { passed: handout.filter((own) => own.every(passesCourse)).length, tests: handout.length },
    }),
    extra: {
      passed: extra.filter((own) => own.every(({ status }) => status === 'passed')).length,
      tests: extra.length,
    },
    furtherFailures: passing.filter((own) => own.some(({ failure }) => failure !== null)).length,
  };
}

/** Tells whether the course's tester would pass a run. It has no say on a run that it could not have made. */
export function passesCourse({ courseStatus }: TestReport): boolean {
  return courseStatus === undefined || courseStatus === 'passed';
}

/** The name has the year, because the course's tests may have changed since we ported them. */
export function portsName(year: number | undefined): string {
  return `ports of the ${year ?? 'course’s'} tests`;
}

/** `The handout’s own tests: 10 of 10. Our ports of the 2026 tests: 10 of 10. Stricter tests: 9 of 11.` */
export function verdictsText({ course, year, handout, extra, furtherFailures }: Verdicts, between = ' '): string {
  return [
    handout && `The handout’s own tests: ${handout.passed} of ${handout.tests}.`,
    course.tests > 0 && `Our ${portsName(year)}: ${course.passed} of ${course.tests}.`,
    extra.tests > 0 && `Stricter tests: ${extra.passed} of ${extra.tests}.`,
    furtherFailures > 0 && `Our stricter checks fail in ${furtherFailures} of the ports.`,
  ]
    .filter(Boolean)
    .join(between);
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
  const which = own.some(({ suite }) => suite === 'handout') ? 'tests of the handout' : 'ports of the course’s tests';
  return `In the simulation, ${passed} of ${seeds.size} seeds pass all of these ${which}.`;
}

function byTest(runs: readonly TestReport[]): TestReport[][] {
  return [...groupBy(runs, ({ id }) => id).values()];
}
