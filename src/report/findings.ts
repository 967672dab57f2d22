import type { FindingReason } from '../testkit/lab-test/finding.ts';
import { partOf } from '../testkit/lab-test/lab-test.ts';
import type { FindingReport, TestReport } from './document.ts';

/** A finding, with the tests that have met it. */
export interface MetFinding {
  finding: FindingReport;
  /** Ids, beginning with that of the test whose finding is shown. */
  tests: [string, ...string[]];
}

/** The reason why a finding costs no points. Reports for people call every finding a warning. */
const FINDING_WORDS: Readonly<Record<FindingReason, string>> = {
  'further check': 'the course’s tests do not check this',
  'later part': 'a later part of the lab will check this',
  advice: 'the course does not require this in such a run',
  'data race': 'the course’s grading does not look for data races',
  'after Kill': 'the test can continue here, but this would abort the course’s tester',
  suspicion: 'labs cannot be sure that this is a bug, and it did no harm in this run',
  forgiven: 'it works here, but it can fail the course’s tests',
  holds: 'grading pauses no goroutines, and labs does not know whether this test allows for pauses',
  'unmatched filter': 'the test may check less than it should',
  minor: 'this rule is minor, so it fails only the tests that are about it',
  waived: 'your course has made this rule a warning',
};

export function findingWords({ reason, rule }: { reason: FindingReason; rule?: string | null }): string {
  return `${FINDING_WORDS[reason]}${reason === 'waived' && rule ? ` (${rule})` : ''}`;
}

/** One bug may break several rules. */
const SUSPICIONS_MAX = 2;

/** The findings of some runs, each cause once. A failure says more than a suspicion in the same part. */
export function findingsOf(runs: readonly TestReport[]): MetFinding[] {
  const met = new Map<string, MetFinding>();
  const failed = new Set(
    runs.filter(({ status }) => !['passed', 'inconclusive', 'skipped'].includes(status)).map(({ id }) => partOf(id)),
  );
  let suspicions = 0;
  for (const { id, failure, findings = [] } of runs) {
    for (const finding of findings) {
      // The run went on to fail for the same property, so this warning would repeat its error.
      if (finding.reason === 'further check' && finding.property === failure?.property) continue;
      const isNewSuspicion = finding.reason === 'suspicion' && !met.has(finding.key);
      if (isNewSuspicion && (failed.has(partOf(id)) || ++suspicions > SUSPICIONS_MAX)) continue;
      const known = met.get(finding.key);
      if (known === undefined) met.set(finding.key, { finding, tests: [id] });
      else if (!known.tests.includes(id)) known.tests.push(id);
    }
  }
  return [...met.values()];
}
