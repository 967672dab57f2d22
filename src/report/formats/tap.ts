import type { ReportFormat } from '../format.ts';
import { outcomeLine } from '../outcome-text.ts';
import { nameOf, outcomesOf, type TestOutcome } from '../test-outcome.ts';

/**
 * TAP 14. A test without a verdict is `not ok` with the severity `error`, because `# TODO` would let the test pass.
 *
 * @see https://testanything.org/tap-version-14-specification.html
 */
export const tap: ReportFormat = {
  name: 'tap',
  render(document) {
    const outcomes = outcomesOf(document);
    return ['TAP version 14', `1..${outcomes.length}`, ...outcomes.flatMap(lines), ''].join('\n');
  },
};

function lines(test: TestOutcome, position: number): string[] {
  const point = `${position + 1} - ${escapeDescription(nameOf(test))}`;
  if (test.verdict === 'passed') return [`ok ${point}`, ...test.asides.map((aside) => `# ${aside}`)];
  if (test.verdict === 'skipped') return [`ok ${point} # SKIP not run`];
  return [`not ok ${point}`, '  ---', ...diagnostics(test), '  ...'];
}

/** Lines of YAML. Every JSON string is also a YAML string of one line. */
function diagnostics(test: TestOutcome): string[] {
  const { failure, seed, digest } = test.shown;
  const { property, expected, actual, shortRun, replay } = failure ?? {};
  const severity = test.verdict === 'failed' ? 'fail' : 'error';
  const ofRun = { message: outcomeLine(test), severity, points: test.points, seed, digest };
  const facts =
    failure === null ? ofRun : { ...ofRun, property, expected, actual, ...(shortRun && { shortRun }), replay };
  return Object.entries(facts).map(([key, value]) => `  ${key}: ${JSON.stringify(value)}`);
}

/** Escapes `#`, which would start a directive. */
function escapeDescription(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('#', '\\#');
}
