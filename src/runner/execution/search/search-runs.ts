import { known } from '../../../base/assert.ts';
import { groupsOf } from '../../../base/group-by.ts';
import { type Course, isInSuite, testsOf } from '../../../labs/courses/course.ts';
import { isSearch, type LabTest, partOf } from '../../../testkit/lab-test/lab-test.ts';
import type { Suite } from '../../../testkit/lab-test/policy.ts';
import type { PlannedRun } from '../../verdict/run-result.ts';
import { MAX_SEED } from '../token.ts';

/** In Go, one of so many seeds holds goroutines. */
const HOLDS_EVERY = 3;
/** The searches of two base seeds begin so far apart, so that they are different searches. */
const SEEDS_APART = 1_000;
/** For each seed of a test that has no search. */
const SEEDS_INSTEAD = 5;

/** False in a lab with ordered channels, where the handler of a later message would overtake one that is held. */
export function allowsHolds({ scenario }: LabTest): boolean {
  return scenario?.lab?.network !== 'fifo';
}

/** The run of a part's search with a seed. */
export function searchRun(test: LabTest, seed: number, isGo: boolean): PlannedRun {
  return isGo && seed % HOLDS_EVERY === 0 && allowsHolds(test)
    ? { test, seed, variation: { strategy: { name: 'holds', salt: 1 } } }
    : { test, seed };
}

/** The searches that some tests bring along: those of the parts that are whole, unless only the course's tests are wanted. */
export function searchesFor(tests: readonly LabTest[], course: Course, suite: Suite | undefined): LabTest[] {
  const planned = new Set(tests);
  const parts = new Set(tests.map(({ id }) => partOf(id)));
  const isWhole = (part: string) =>
    parts.has(part) && testsOf(course, part).every((each) => planned.has(each) || !isInSuite(each, suite));
  return course.fuzzTests.filter(
    (test) => isSearch(test) && isInSuite(test, suite) && !planned.has(test) && isWhole(partOf(test.id)),
  );
}

/** Tells whether further seeds of a test take the place of a search: in Gossip Glomers, and in a lecturer's part without faults. */
export function lacksSearch({ id, kind, entry }: LabTest, { fuzzTests }: Pick<Course, 'fuzzTests'>): boolean {
  const mayLack = kind === 'declared' || (kind === 'built-in' && entry.standalone !== undefined);
  return mayLack && !fuzzTests.some((test) => isSearch(test) && partOf(test.id) === partOf(id));
}

/** Adds these seeds to a plan. */
export function withSeedsInstead(plannedRuns: readonly PlannedRun[], course: Course): PlannedRun[] {
  return groupsOf(plannedRuns, ({ test }) => test).flatMap((own) => {
    const [{ test }] = own;
    const next = Math.max(...own.map(({ seed }) => seed)) + 1;
    const length = lacksSearch(test, course) ? Math.min(SEEDS_INSTEAD * own.length, MAX_SEED - next) : 0;
    return [...own, ...Array.from({ length }, (_, i) => ({ test, seed: next + i }))];
  });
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
  const searches = searchesFor(
    plannedRuns.map(({ test }) => test),
    course,
    suite,
  );
  const lasts = new Map(plannedRuns.map((plannedRun) => [partOf(plannedRun.test.id), plannedRun]));
  return plannedRuns.flatMap((plannedRun) => {
    const id = partOf(plannedRun.test.id);
    if (lasts.get(id) !== plannedRun) return [plannedRun];
    const test = searches.find((each) => partOf(each.id) === id);
    if (test === undefined) return [plannedRun];
    const own = plannedRuns.filter((each) => each.test === plannedRun.test && each.variation === undefined);
    const length = own.length * known(test.searchRuns, `size of ${test.name}`)[isGo ? 'go' : 'typeScript'];
    const first = ((own[0]?.seed ?? 0) % Math.floor(MAX_SEED / SEEDS_APART / 2)) * SEEDS_APART;
    return [plannedRun, ...Array.from({ length }, (_, i) => ({ test, seed: first + i, steered: { holds: isGo } }))];
  });
}
