import type { ReportFacts, ReportFormat } from '../format.ts';
import { markedText, outcomeLine } from '../outcome-text.ts';
import { outcomesOf, type TestOutcome } from '../test-outcome.ts';

/**
 * The shape of check50's JSON. `passed` has three values. Null says that the check could not be made: the harness
 * failed, or the test was not run.
 *
 * @see https://cs50.readthedocs.io/projects/check50/en/latest/json_specification/
 */
export const check50: ReportFormat = {
  name: 'check50',
  showsAll: true,
  render(document, facts) {
    const { labsVersion, course } = facts;
    const results = outcomesOf(document).map((test) => result(test, facts));
    return `${JSON.stringify({ slug: `labs/${course}`, results, version: labsVersion }, null, 2)}\n`;
  },
};

function result(test: TestOutcome, facts: ReportFacts): object {
  const { failure } = test.shown;
  return {
    name: test.id,
    description: test.title,
    passed: test.verdict === 'passed' ? true : test.verdict === 'failed' ? false : null,
    log: [...(failure?.replay ? [failure.replay] : []), ...test.asides],
    cause:
      test.verdict === 'passed'
        ? null
        : {
            rationale: outcomeLine(test),
            help: failure && markedText(test, facts),
            ...(failure === null ? {} : { expected: failure.expected, actual: failure.actual }),
          },
    data: { points: test.points, earned: test.earned, seed: test.shown.seed, machine: test.shown.machine },
    dependency: null,
  };
}
