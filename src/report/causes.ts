import { known } from '../base/assert.ts';
import { compareRanks } from '../base/compare-ranks.ts';
import { TEST_PASSES } from '../testkit/lab-test/test-run.ts';
import type { FailureReport, FindingReport, ReportDocument, TestReport } from './document.ts';
import { findingsOf, testsOf } from './findings.ts';
import { judge } from './judgement.ts';
import { type Failing, groupByError, repeatsError } from './same-error.ts';
import { outcomesOf, type TestOutcome } from './test-outcome.ts';
import { passesCourse } from './verdicts.ts';

/** The failures in which one rule was seen broken in one way. One bug may give several causes, and several bugs one. */
export type Cause = {
  /** The run that is shown. */
  run: TestReport;
} & (
  | {
      severity: 'error';
      failure: FailureReport;
      outcomes: TestOutcome[];
      /** The ids of those of them that fail by the course's verdict; undefined if none does. */
      failsCourse: string[] | undefined;
    }
  /** `tests` are the ids of the tests that have met it, beginning with that of `run`. */
  | { severity: 'warning'; failure: FindingReport; tests: string[] }
);

/**
 * The causes of a document's failures and findings, beginning with the one to fix first: the course's tests come before further
 * checks, an earlier part before a later one, a run with fewer faults before one with more, and errors before warnings.
 */
export function causesOf(document: ReportDocument): Cause[] {
  const parts = document.parts.map(({ id }) => id);
  const outcomes = outcomesOf(document);
  const runs = document.parts.flatMap(({ tests }) => tests);
  const hasHandout = runs.some(({ suite }) => suite === 'handout');
  const rankOf = ({ outcome: { verdict, shown, part }, run, failure, failsCourse }: Failed) => [
    Number(verdict === 'undecided'),
    Number(!failsCourse || failure !== leadOf(run)),
    Number((shown.suite !== undefined && passesCourse(shown)) || failure !== leadOf(run)),
    parts.indexOf(part),
    // The faults of the handout's tests are unknown, so these keep their order.
    hasHandout && failsCourse ? 0 : (run.faultCount ?? 0),
  ];
  // Each failure of a search has a cause of its own, as far as the search can tell.
  const runsOf = ({ id, shown }: TestOutcome) =>
    id.endsWith('/search') ? runs.filter((run) => run.id === id) : [shown];
  const failingCourse = new Set(
    judge(document).tests.flatMap(({ id, course }) => (course?.verdict === 'failed' ? id : [])),
  );
  const failed: Failed[] = outcomes.flatMap((outcome) =>
    runsOf(outcome).flatMap((run) =>
      [run.courseFailure, run.failure].flatMap((failure) => {
        const isLeading = failure === leadOf(run) || failure === run.courseFailure;
        return failure ? { outcome, run, failure, failsCourse: isLeading && failingCourse.has(outcome.id) } : [];
      }),
    ),
  );
  failed.sort((a, b) => compareRanks(rankOf(a), rankOf(b)));
  const errors = groupByError(failed).map((group): Cause => {
    const clearest = clearestOf(group);
    const { outcome, run, failure } = clearest;
    const others = group.map((each) => each.outcome).filter((each) => each !== outcome);
    const ofCourse = group.flatMap((each) => (each.failsCourse ? each.outcome.id : []));
    const failsCourse = ofCourse.length > 0 ? ofCourse : undefined;
    return { severity: 'error', run, failure, outcomes: [outcome, ...new Set(others)], failsCourse };
  });
  const warnings = findingsOf(runs)
    .filter((group) => !group.some((warning) => failed.some((error) => repeatsError(warning, error))))
    .map((group): Cause => {
      const clearest = clearestOf(group);
      return { severity: 'warning', ...clearest, tests: testsOf(clearest, group) };
    });
  return [...errors, ...warnings];
}

/** The failure of a run to fix first: that of the course's tester, unless only the earlier one of a stricter check has a proof. */
function leadOf({ failure, courseFailure }: TestReport): FailureReport | null {
  const hasProof = ({ rootCause }: FailureReport) => Boolean(rootCause?.keys.length);
  return failure && courseFailure && (hasProof(courseFailure) || !hasProof(failure)) ? courseFailure : failure;
}

/** The sentence of a cause: the failure that was observed, whatever is known about its reasons. */
export function sentenceOf({ failure }: { failure: FailureReport }): string {
  const { kind, message, rootCause } = failure;
  const ofCompiler = kind === 'build' ? rootCause?.lines[0]?.note : undefined;
  if (ofCompiler !== undefined) return `${message}: ${ofCompiler}`;
  // The tester cannot see a stuck goroutine, so its message may be about another bug than the one at this place.
  const isAlsoStuck = failure.property === TEST_PASSES && failure.cause === 'deadlock' && kind !== 'liveness';
  if (isAlsoStuck && rootCause?.place) return `a goroutine hangs, and the test fails: ${message}`;
  return message;
}

/** The word before a cause's sentence. */
export type Label = 'error' | 'warning' | 'note';

/** A run without a verdict says nothing against the code, so it is no error. */
export function labelOf(cause: Cause): Label {
  return cause.severity === 'error' && cause.outcomes[0]?.verdict === 'undecided' ? 'note' : cause.severity;
}

interface Failed {
  outcome: TestOutcome;
  run: TestReport;
  failure: FailureReport;
  failsCourse: boolean;
}

type Member = Failing & { run: TestReport; failsCourse?: boolean };

/** The simplest of those of which most is known. A failure of the course's tests stays ahead of ours. */
function clearestOf<Each extends Member>(group: readonly Each[]): Each {
  const rankOf = ({ failure: { rootCause, layer }, run, failsCourse }: Member) => [
    Number(!rootCause?.place),
    Number(!rootCause?.mistake),
    Number(layer === undefined),
    Number(!rootCause?.lines.length),
    Number(!rootCause?.place && !rootCause?.lastMoments),
    Number(!failsCourse),
    run.faultCount ?? 0,
    // A wrong step or a place is as clear in any run.
    rootCause?.isExamined && !rootCause.place ? run.events : Number.MAX_SAFE_INTEGER,
  ];
  return known(group.toSorted((a, b) => compareRanks(rankOf(a), rankOf(b)))[0], 'member of a group');
}
