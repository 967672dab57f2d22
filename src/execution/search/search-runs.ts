import { known } from '../../base/assert.ts';
import { type Course, testsOf } from '../../labs/courses/course.ts';
import { isInSuite } from '../../labs/courses/suite.ts';
import { isSearch, type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Suite } from '../../testkit/lab-test/policy.ts';
import type { PlannedRun } from '../plan.ts';
import { MAX_SEED } from '../token.ts';

/** In Go, one of so many seeds holds goroutines. */
const HOLDS_EVERY = 3;
/** The searches of two base seeds begin so far apart, so that they are different searches. */
const SEEDS_APART = 1_000;

/** The run of a part's search with a seed. */
export function searchRun(test: LabTest, seed: number, isGo: boolean): PlannedRun {
  return isGo && seed % HOLDS_EVERY === 0
    ? { test, seed, variation: { strategy: { name: 'holds', salt: 1 } } }
    : { test, seed };
}

/**
 * Ends each part whose tests are all in a plan with the places of its search. Their number grows with the seeds of the tests, and
 * each run has a limit of events. So the search takes a steady share of the time, and its result repeats.
 */
export function withSearchRuns(
  plannedRuns: readonly PlannedRun[],
  course: Course,
  suite: Suite | undefined,
  isGo: boolean,
): PlannedRun[] {
  const planned = new Set(plannedRuns.map(({ test }) => test));
  const lasts = new Map(plannedRuns.map((plannedRun) => [partOf(plannedRun.test.id), plannedRun]));
  return plannedRuns.flatMap((plannedRun) => {
    const id = partOf(plannedRun.test.id);
    if (lasts.get(id) !== plannedRun) return [plannedRun];
    const test = course.fuzzTests.find((each) => isSearch(each) && partOf(each.id) === id);
    const isWhole = testsOf(course, id).every((each) => planned.has(each) || !isInSuite(each, suite));
    if (test === undefined || planned.has(test) || !isWhole) return [plannedRun];
    const own = plannedRuns.filter((each) => each.test === plannedRun.test && each.variation === undefined);
    const length = own.length * known(test.searchRuns, `size of ${test.name}`)[isGo ? 'go' : 'typeScript'];
    const first = ((own[0]?.seed ?? 0) % Math.floor(MAX_SEED / SEEDS_APART / 2)) * SEEDS_APART;
    return [plannedRun, ...Array.from({ length }, (_, i) => ({ test, seed: first + i, steered: { holds: isGo } }))];
  });
}
