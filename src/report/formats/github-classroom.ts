import type { Verdict } from '../../runner/verdict/points.ts';
import type { ReportFormat } from '../format.ts';
import { outcomeLine, placeOf } from '../outcome-text.ts';
import { nameOf, outcomesOf, type TestOutcome } from '../test-outcome.ts';

const STATUSES: Record<Verdict, string> = { passed: 'pass', failed: 'fail', undecided: 'error', skipped: 'error' };

/**
 * The `result` output of a grader's step in the former GitHub Classroom. It is JSON in base64 for
 * `autograding-grading-reporter`, which sums the tests' points.
 */
export const githubClassroom: ReportFormat = {
  name: 'github-classroom',
  // The reporter gets the result in an environment variable, which Linux limits to 128 KiB with its name.
  maxBytes: 130_000,
  showsAll: true,
  render(document) {
    const outcomes = outcomesOf(document);
    const tests = outcomes.map(entry);
    const worst = (['error', 'fail'] as const).find((status) => tests.some((test) => test.status === status)) ?? 'pass';
    const result = { version: 1, status: worst, max_score: document.summary.points, tests };
    return `${Buffer.from(JSON.stringify(result)).toString('base64')}\n`;
  },
};

function entry(test: TestOutcome) {
  const place = placeOf(test);
  const rule = test.shown.failure?.rule;
  return {
    name: nameOf(test),
    status: STATUSES[test.verdict],
    score: test.earned,
    message: test.verdict === 'passed' ? test.asides.join('; ') : `${outcomeLine(test)}${rule ? ` [${rule}]` : ''}`,
    test_code: test.shown.failure?.replay ?? '',
    filename: place?.file ?? '',
    line_no: place?.line ?? 0,
    duration: test.durationMs,
    machine: test.shown.machine,
  };
}
