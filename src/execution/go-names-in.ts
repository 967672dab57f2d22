import type { Course } from '../labs/courses/course.ts';
import { goNames, type LabTest } from '../labs/lab-test/lab-test.ts';

/**
 * The names in Go's style by which people can choose a test. A name that the handout gives to another test is not among
 * them, and an extra test takes none from the course's tests: `TestUnreliable1` is no name of `1/unreliable`.
 */
export function goNamesIn({ tests }: Course): (test: LabTest) => string[] {
  const ofCourse = tests.filter(({ isExtra }) => !isExtra);
  const exact = ofCourse.flatMap(({ courseName }) => courseName ?? []);
  const loose = [...exact, ...ofCourse.flatMap(goNames)];
  return (test) => [
    ...(test.courseName === undefined ? [] : [test.courseName]),
    ...goNames(test).filter((name) => !(test.isExtra ? loose : exact).includes(name)),
  ];
}
