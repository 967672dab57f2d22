import type { ReportFacts, ReportFormat } from '../format.ts';
import { nameOf, outcomesOf } from '../test-outcome.ts';

/**
 * Classroom 50's `result.json`. Points are whole numbers in this format. Every test's points are rounded, halves to the
 * even number, and the sums are those of the rounded points, as the format demands. The exact points are in the text of
 * the release. The identity comes from the runner, because a result with another identity is rejected.
 *
 * @see https://github.com/foundation50/classroom50/wiki/Advanced-Autograding
 */
export const classroom50: ReportFormat = {
  name: 'classroom50',
  maxBytes: 10 * 2 ** 20,
  needs: ['CLASSROOM', 'ASSIGNMENT', 'SUBMISSION_TAG', 'COMMIT_URL', 'RELEASE_URL'],
  showsAll: true,
  render(document, facts) {
    const tests = outcomesOf(document).map((test) => ({
      'test-name': nameOf(test),
      passed: test.verdict === 'passed',
      score: wholePoints(test.earned),
      'max-score': wholePoints(test.points),
    }));
    const result = {
      schema: 'classroom50/result/v1',
      ...identity(facts),
      datetime: `${new Date(facts.finishedAtMs).toISOString().slice(0, 19)}Z`,
      score: tests.reduce((sum, { score }) => sum + score, 0),
      'max-score': tests.reduce((sum, test) => sum + test['max-score'], 0),
      tests,
    };
    return `${JSON.stringify(result, null, 2)}\n`;
  },
};

function identity({ environment }: ReportFacts): Record<string, string> {
  const commit = environment.COMMIT_URL ?? '';
  return {
    classroom: environment.CLASSROOM ?? '',
    assignment: environment.ASSIGNMENT ?? '',
    submission: environment.SUBMISSION_TAG ?? '',
    commit,
    release: environment.RELEASE_URL ?? '',
    // No field may be empty, but a submission without a review has no address of one.
    review: environment.REVIEW_URL || commit,
  };
}

/** The nearest whole number. Halves are rounded to the even number, so that sums are not biased. */
export function wholePoints(points: number): number {
  const below = Math.floor(points);
  const rest = points - below;
  if (Math.abs(rest - 0.5) < 1e-9) return below % 2 === 0 ? below : below + 1;
  return rest < 0.5 ? below : below + 1;
}
