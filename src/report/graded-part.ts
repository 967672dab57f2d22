import { isInSuite, testsOf } from '../labs/courses/course.ts';
import type { LoadedConfig } from '../runner/config/load-config.ts';
import { sumPoints } from '../runner/verdict/points.ts';
import type { LabTest } from '../testkit/lab-test/lab-test.ts';

/** A part of the course, with the points of its tests. */
export interface GradedPart {
  id: string;
  title: string;
  /** Sum without the optional tests. */
  points: number;
  tests: GradedTest[];
}

export interface GradedTest {
  id: string;
  title: string;
  points: number;
  /** The test's points are added to the part's points. */
  isOptional: boolean;
}

/**
 * A part with the tests of the config's suite, and the points that the config gives them. A part that has no points in
 * the config has no tests here.
 */
export function gradedPart(
  id: string,
  { course, parts, suite }: Pick<LoadedConfig, 'course' | 'parts' | 'suite'>,
): GradedPart {
  const part = parts[id];
  const listed = testsOf(course, id).filter((test) => part?.tests[test.id] !== undefined);
  const graded = (test: LabTest): GradedTest => ({
    id: test.id,
    title: test.title,
    points: part?.tests[test.id] ?? 0,
    isOptional: part?.optional.includes(test.id) ?? false,
  });
  const leftOut = listed.filter((test) => !isInSuite(test, suite)).map(graded);
  const less = leftOut.map(({ points, isOptional }) => (isOptional ? 0 : -points));
  return {
    id,
    title: part?.title ?? course.parts.find((each) => each.id === id)?.title ?? id,
    points: less.length === 0 ? (part?.points ?? 0) : sumPoints([part?.points ?? 0, ...less]),
    tests: listed.filter((test) => isInSuite(test, suite)).map(graded),
  };
}
