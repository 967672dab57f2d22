import { PARTS_SINCE_2025 } from './2026.ts';
import { type Course, defineCourse, withLaterTests } from './course.ts';

const course = defineCourse('2025', '6.5840 (2025)', PARTS_SINCE_2025);

/** The labs of 2026. The two tests of the lock that the course has added then are extra tests. */
export const course2025: Course = withLaterTests(course, ['2/reliable-basic', '2/reliable-nested'], {
  omittedChecks: [],
});
