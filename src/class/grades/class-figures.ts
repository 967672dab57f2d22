import { isSetByStaff } from './adjusted-points.ts';
import { type ClassDocument, type ClassSummary, isAbsent } from './class-document.ts';

/** The word for what `summary.submissions` counts. That includes the students who have handed in nothing. */
export function countedNoun({ submissions }: ClassDocument): string {
  return `${submissions.some(isAbsent) ? 'student' : 'submission'}${submissions.length === 1 ? '' : 's'}`;
}

/** True if the class has at least as many scores as the histogram has bars. Fewer scores are easier to read as a list. */
export function hasHistogram({ graded, histogram }: ClassSummary): boolean {
  return graded >= histogram.length;
}

/** A test with the number of submissions that have a verdict (`of`), and the number that pass it. */
type CountedTest = ClassSummary['tests'][number] & { passed: number; of: number };

/** The tests of the summary, with their numbers of submissions. The one that the smallest share passes comes first. */
export function countedTests({ submissions, summary }: ClassDocument): CountedTest[] {
  const counted = new Map(summary.tests.map((test) => [test.id, { ...test, passed: 0, of: 0 }]));
  for (const grade of submissions) {
    for (const { id, status, passed, runs } of grade.tests) {
      const test = counted.get(id);
      if (test === undefined || status === 'incomplete') continue;
      test.of++;
      if (isSetByStaff(grade, id) ? passed === runs : status === 'passed') test.passed++;
    }
  }
  const shareOf = ({ passed, of }: CountedTest) => (of === 0 ? 1 : passed / of);
  return [...counted.values()].sort((a, b) => shareOf(a) - shareOf(b));
}
