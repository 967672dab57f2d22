import type { PartReport } from '../document.ts';
import type { ReportFacts, ReportFormat } from '../format.ts';
import { outcomeLine, outcomeText, placeOf } from '../outcome-text.ts';
import { countVerdicts, outcomesOf, outcomesOfPart, type TestOutcome } from '../test-outcome.ts';

/**
 * JUnit XML, as GitLab, Jenkins, Buildkite, CircleCI, Azure, Artemis and CodeGrade read it. `<failure>` is the
 * submission's fault, `<error>` the harness's. The reason is also the first line of the element's text, because GitLab
 * does not show `message`. Characters that XML 1.0 forbids have been removed from the texts before.
 */
export const junit: ReportFormat = {
  name: 'junit',
  // GitLab's limit for one file.
  maxBytes: 30_000_000,
  render(document, facts) {
    const outcomes = outcomesOf(document);
    return [
      '<?xml version="1.0" encoding="UTF-8"?>',
      `<testsuites ${attributes({ name: 'labs', ...counts(outcomes) })}>`,
      ...document.parts.flatMap((part) => suite(part, facts)),
      '</testsuites>',
      '',
    ].join('\n');
  },
};

function suite(part: PartReport, { startedAtMs }: ReportFacts): string[] {
  const outcomes = outcomesOfPart(part);
  const timestamp = new Date(startedAtMs).toISOString().slice(0, 19);
  return [
    `  <testsuite ${attributes({ name: `${part.id} ${part.title}`, ...counts(outcomes), timestamp })}>`,
    ...properties('    ', { points: part.points, earned: part.earned, bonus: part.bonus }),
    ...outcomes.flatMap(testCase),
    '  </testsuite>',
  ];
}

function testCase(test: TestOutcome): string[] {
  const { id, part, title, points, earned, runs, passed, durationMs } = test;
  const { seed, digest, suite, goName } = test.shown;
  const { file, line, column } = placeOf(test) ?? {};
  const name = `${id.slice(part.length + 1)}: ${title}`;
  return [
    `    <testcase ${attributes({ classname: `labs.${part}`, name, file, line, time: seconds(durationMs) })}>`,
    ...properties('      ', { points, earned, runs, passed, seed, digest, suite, goName, column }),
    ...result(test),
    '    </testcase>',
  ];
}

function result(test: TestOutcome): string[] {
  const message = outcomeLine(test);
  const type = test.shown.failure?.property ?? test.shown.status;
  switch (test.verdict) {
    case 'passed':
      return test.asides.length === 0 ? [] : [`      <system-out>${escapeText(message)}</system-out>`];
    case 'skipped':
      return [`      <skipped ${attributes({ message })}/>`];
    case 'failed':
      return [`      <failure ${attributes({ message, type })}>${escapeText(outcomeText(test))}</failure>`];
    case 'undecided':
      return [`      <error ${attributes({ message, type })}>${escapeText(outcomeText(test))}</error>`];
  }
}

function counts(outcomes: readonly TestOutcome[]) {
  const { failed, undecided, skipped } = countVerdicts(outcomes);
  const durationMs = outcomes.reduce((sum, test) => sum + test.durationMs, 0);
  return { tests: outcomes.length, failures: failed, errors: undecided, skipped, time: seconds(durationMs) };
}

type Values = Record<string, string | number | undefined>;

function properties(indent: string, values: Values): string[] {
  const lines = present(values).map(([name, value]) => `${indent}  <property ${attributes({ name, value })}/>`);
  return [`${indent}<properties>`, ...lines, `${indent}</properties>`];
}

function attributes(values: Values): string {
  return present(values)
    .map(([name, value]) => `${name}="${escapeAttribute(String(value))}"`)
    .join(' ');
}

function present(values: Values): [string, Values[string]][] {
  return Object.entries(values).filter(([, value]) => value !== undefined);
}

/** Escapes text. Every `>` is escaped, which rules out `]]>` as well. */
function escapeText(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** Escapes an attribute. Line feeds and tabs become references, because a parser would turn them into spaces. */
function escapeAttribute(text: string): string {
  return escapeText(text).replaceAll('"', '&quot;').replaceAll('\n', '&#10;').replaceAll('\t', '&#9;');
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(3);
}
