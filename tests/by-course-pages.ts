import { USUAL_YEAR } from '../src/harness/variation.ts';
import type { LabTest } from '../src/testkit/lab-test/lab-test.ts';

/** The test, but it holds TypeScript to a year's pages, as it does Go. A test of the rules' weights then needs no Go. */
export function byCoursePages(test: LabTest, year = USUAL_YEAR): LabTest {
  return { ...test, entry: { ...test.entry, assignment: year } };
}
