import type { FindingReason } from '../testkit/lab-test/finding.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { FindingReport, TestReport } from './document.ts';
import { groupByError } from './same-error.ts';

/** A finding, and the run that has met it. */
export interface MetFinding {
  failure: FindingReport;
  run: TestReport;
}

/** The reason why a finding fails no test. Reports for people call every finding a warning. */
const FINDING_WORDS: Readonly<Record<FindingReason, string>> = {
  'further check': 'the course’s tests do not check this',
  'later part': 'a later part of the lab will check this',
  advice: 'the course does not require your code to pass a run like this one',
  'data race': 'the course’s grading does not look for data races',
  'after Kill': 'the test can continue here, but this would abort the course’s tester',
  suspicion: 'labs cannot be sure that this is a bug, and it did no harm in this run',
  forgiven: 'it works here, but it can fail the course’s tests',
  holds: 'grading pauses no goroutines, and labs does not know whether this test allows for pauses',
  'unmatched filter': 'the test may check less than it should',
  'unsent field': 'this fails no test by itself, but code that needs the value may',
  minor: 'this rule is minor, so it fails only the tests that are about it',
  waived: 'your course has made this rule a warning',
};

export function findingWords({ reason, rule }: { reason: FindingReason; rule?: string | null }): string {
  return `${FINDING_WORDS[reason]}${reason === 'waived' && rule ? ` (${rule})` : ''}`;
}

/** An unsent field is reported only for a failed run, and may be why it has failed. */
function costsNoPoints({ reason }: { reason: FindingReason }): boolean {
  return reason !== 'unsent field';
}

/** The text of a warning's row about points. */
export function pointsWords(finding: Parameters<typeof findingWords>[0]): string {
  return `${costsNoPoints(finding) ? 'none are lost: ' : ''}${findingWords(finding)}`;
}

/** `2A/re-election (costs no points)`, for the heading of a warning in that test. */
export function warnedTest(id: string, finding: { reason: FindingReason }): string {
  return costsNoPoints(finding) ? `${id} (costs no points)` : id;
}

/** One bug may break several rules. */
const SUSPICIONS_MAX = 2;

/** The findings of some runs, with a group for each warning. A failure says more than a suspicion in the same part. */
export function findingsOf(runs: readonly TestReport[]): [MetFinding, ...MetFinding[]][] {
  const failed = new Set(
    runs.filter(({ status }) => !['passed', 'inconclusive', 'skipped'].includes(status)).map(({ id }) => partOf(id)),
  );
  const all = runs.flatMap((run) => (run.findings ?? []).map((failure) => ({ failure, run })));
  const telling = all.filter(({ failure: { reason, property }, run }) =>
    // A run that went on to fail for the same property has an error that says the same.
    reason === 'further check'
      ? property !== run.failure?.property
      : reason !== 'suspicion' || !failed.has(partOf(run.id)),
  );
  const groups = groupByError(telling);
  const surplus = groups
    .filter((group) => group.every(({ failure }) => failure.reason === 'suspicion'))
    .slice(SUSPICIONS_MAX);
  return groups.filter((group) => !surplus.includes(group));
}

/** `2A/re-election and 2 more tests`, for the ids of the tests that have met a warning. */
export function metInText([first, ...others]: readonly string[]): string {
  return others.length === 0
    ? `${first}`
    : `${first} and ${others.length} more ${others.length === 1 ? 'test' : 'tests'}`;
}

/** The ids of the tests that have met a warning, beginning with that of `shown`. */
export function testsOf(shown: MetFinding, group: readonly MetFinding[]): string[] {
  return [...new Set([shown, ...group].map(({ run }) => run.id))];
}
