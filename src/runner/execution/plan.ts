import { known } from '../../base/assert.ts';
import { LabsError } from '../../base/errors.ts';
import { suggest } from '../../base/suggest.ts';
import { type Course, isInSuite, type Part } from '../../labs/courses/course.ts';
import { type LabTest, partOf } from '../../testkit/lab-test/lab-test.ts';
import type { Suite } from '../../testkit/lab-test/policy.ts';
import { testsCalled } from '../config/names.ts';
import type { PlannedRun } from '../verdict/run-result.ts';

/** The usual number of seeds of a search that is asked for by name. */
const NAMED_SEARCH_SEEDS = 100;

export interface PlanRequest {
  course: Course;
  /** Names of parts, as for `expandParts`, and ids of tests. */
  parts: readonly string[];
  /** Text that the id of a test must contain. */
  pattern: string | undefined;
  suite?: Suite | undefined;
  seed: number;
  /** Number of seeds for each test, or what it follows from. */
  seeds: number | ((part: Pick<Part, 'seeds'>) => number);
}

/**
 * The runs to make: parts in the order of the request, tests in the order of the registry, seeds ascending.
 *
 * @throws LabsError for a part or test that does not exist.
 */
export function planRuns(request: PlanRequest): PlannedRun[] {
  return withSeeds(requestedTests(request), request);
}

/** @throws LabsError for a part or test that does not exist. */
export function requestedTests({ course, parts, pattern, suite }: Omit<PlanRequest, 'seed' | 'seeds'>): LabTest[] {
  const tests = ofSuite(testsCalled(course, parts), suite);
  const wanted = tests.filter(({ id }) => id.toLowerCase().includes(pattern?.toLowerCase() ?? ''));
  if (wanted.length > 0) return wanted;
  if (tests.length === 0 && course.unlisted !== undefined) {
    const message = `the handout has no test for ${parts.join(', ')}, and our tests do not fit it`;
    throw new LabsError('unknown-test', message, { hint: '`labs list` shows its tests' });
  }
  if (tests.length === 0) {
    throw new LabsError('unknown-test', `there is no test for ${parts.join(', ')} here`, {
      hint: 'hidden tests run only in grading; `labs list` shows the others',
    });
  }
  const ids = tests.map(({ id }) => id);
  throw new LabsError('unknown-test', `no test of ${[...new Set(ids.map(partOf))].join(', ')} matches '${pattern}'`, {
    hint: suggest(pattern ?? '', ids),
  });
}

export function withSeeds(
  tests: readonly LabTest[],
  { course, seed, seeds }: Pick<PlanRequest, 'course' | 'seed' | 'seeds'>,
): PlannedRun[] {
  const length = (test: LabTest) => (typeof seeds === 'number' ? seeds : seeds({ seeds: usualSeeds(test, course) }));
  return tests.flatMap((test) => Array.from({ length: length(test) }, (_, i) => ({ test, seed: seed + i })));
}

function usualSeeds({ id, original, kind }: LabTest, { parts }: Course): number {
  if (kind === 'search') return NAMED_SEARCH_SEEDS;
  const part = parts.find((each) => each.id === partOf(id));
  return original ? 1 : known(part, `part of ${id}`).seeds;
}

/** @throws LabsError if none of the tests is in the suite. */
function ofSuite(tests: readonly LabTest[], suite: Suite | undefined): LabTest[] {
  const wanted = tests.filter((test) => isInSuite(test, suite));
  if (wanted.length > 0 || tests.length === 0) return wanted;
  const named = tests.length === 1 ? tests[0]?.id : 'any of the selected tests';
  throw new LabsError('unknown-test', `the suite '${suite}' does not include ${named}`, { hint: 'add --suite all' });
}
