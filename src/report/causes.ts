import { known } from '../base/assert.ts';
import { compareRanks } from '../base/compare-ranks.ts';
import { placesIn } from '../submission/stack-map.ts';
import { PANIC_TITLE } from '../testkit/lab-test/test-run.ts';
import type { FailureReport, FindingReport, ReportDocument, TestReport } from './document.ts';
import { findingsOf, testsOf } from './findings.ts';
import { type JudgedTest, judge } from './judgement.ts';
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
      /** The failure of the course's own test, if `run` is another run that adds lines to it. */
      course?: Pick<Failed, 'run' | 'failure'> | undefined;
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
    // The faults of the handout's tests are unknown, so these keep their order, and their ports with them.
    hasHandout && failsCourse ? 0 : (run.faultCount ?? 0),
  ];
  // Each failure of a search has a cause of its own, as far as the search can tell.
  const runsOf = ({ id, shown }: TestOutcome) =>
    id.endsWith('/search') ? runs.filter((run) => run.id === id) : [shown];
  const all: Failed[] = outcomes.flatMap((outcome) =>
    runsOf(outcome).flatMap((run) =>
      [run.courseFailure, run.failure].flatMap((failure) =>
        failure ? { outcome, run, failure, failsCourse: false } : [],
      ),
    ),
  );
  const failed = judge(document)
    .tests.filter(({ course }) => course?.verdict === 'failed')
    .reduce(withCourseFailure, all)
    .sort((a, b) => compareRanks(rankOf(a), rankOf(b)));
  const errors = groupByError(failed).map((group): Cause => {
    const clearest = clearestOf(group);
    const { outcome, run, failure } = clearest;
    const failing = [clearest, ...group].filter((each) => each.failsCourse);
    const original = failing.map((each) => each.original ?? each).find(isOfHandout);
    const course = original === clearest ? undefined : original;
    const others = group.map((each) => each.outcome).filter((each) => each !== outcome);
    const ofCourse = group.flatMap((each) => (each.failsCourse ? each.outcome.id : []));
    const failsCourse = ofCourse.length > 0 ? ofCourse : undefined;
    return { severity: 'error', run, failure, outcomes: [outcome, ...new Set(others)], failsCourse, course };
  });
  const warnings = findingsOf(runs)
    .filter((group) => !group.some((warning) => failed.some((error) => repeatsError(warning, error))))
    .map((group): Cause => {
      const clearest = clearestOf(group);
      return { severity: 'warning', ...clearest, tests: testsOf(clearest, group) };
    });
  return [...errors, ...warnings];
}

/**
 * Marks the failures of a test that fails by the course's verdict. The handout's test and a port with the same symptom become one
 * failure, which has the port's points. A port with another symptom remains an error of its own.
 */
function withCourseFailure(all: readonly Failed[], { id, course }: JudgedTest): Failed[] {
  const original = all.find((each) => each.outcome.id === id && isOfHandout(each));
  const leads = all.filter(({ run, failure }) => failure === leadOf(run) || failure === run.courseFailure);
  const ports = leads.filter(
    ({ run }) => original && course?.failingPorts.includes(run.id) && hasSameSymptom(original.failure, run),
  );
  return all.flatMap((each) => {
    if (each === original && ports.length > 0) return [];
    if (original === undefined || !ports.includes(each))
      return each.outcome.id === id && leads.includes(each) ? { ...each, failsCourse: true } : each;
    const shown = knowsMore(each.failure, original.failure) ? { ...each, original } : original;
    return { ...shown, outcome: each.outcome, failsCourse: true };
  });
}

function isOfHandout({ run }: Failed): boolean {
  return run.suite === 'handout';
}

/** The failure of a run to fix first: that of the course's tester, unless only the earlier one of a stricter check has a proof. */
function leadOf({ failure, courseFailure }: TestReport): FailureReport | null {
  const hasProof = ({ rootCause }: FailureReport) => Boolean(rootCause?.keys.length);
  return failure && courseFailure && (hasProof(courseFailure) || !hasProof(failure)) ? courseFailure : failure;
}

/** The sentence of a cause: the failure that was observed, whatever is known about its reasons. */
export function sentenceOf(cause: Cause): string {
  const { kind, message, rootCause } = cause.failure;
  const isOnlyOurs = cause.severity === 'error' && !cause.failsCourse && cause.run.portOf !== undefined;
  const ofCompiler = kind === 'build' ? rootCause?.lines[0]?.note : undefined;
  if (ofCompiler !== undefined) return `${isOnlyOurs ? 'with our tester, ' : ''}${message}: ${ofCompiler}`;
  // The tester cannot see a stuck goroutine, so its message may be about another bug than the one at this place.
  const isAlsoStuck = cause.run.suite === 'handout' && cause.failure.cause === 'deadlock' && kind !== 'liveness';
  if (isAlsoStuck && rootCause?.place) return `a goroutine hangs, and the test fails: ${message}`;
  return message;
}

/** The word before a cause's sentence. A run without a verdict says nothing against the code, so it is no error. */
export function labelOf(cause: Cause): 'error' | 'warning' | 'note' {
  return cause.severity === 'error' && cause.outcomes[0]?.verdict === 'undecided' ? 'note' : cause.severity;
}

interface Failed {
  outcome: TestOutcome;
  run: TestReport;
  failure: FailureReport;
  failsCourse: boolean;
  /** The failure of the handout's test to which this one of its port adds lines. */
  original?: Failed;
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

/**
 * Tells whether the run of a port fails as the handout's test does. The tester's message is free text. So where its run shows
 * nothing more, any failed check of the port counts, but no crash and no deadlock, which that run would have shown.
 */
function hasSameSymptom(original: FailureReport, { failure, courseFailure }: TestReport): boolean {
  return [failure, courseFailure].some((port) => port && isAlike(original, port));
}

function isAlike(original: FailureReport, port: FailureReport): boolean {
  // Code may build with the course's tester, but not with ours.
  if (original.kind === 'build' || port.kind === 'build') return original.kind === port.kind;
  if (hasOwnStack(original) || hasOwnStack(port)) {
    const [innermost] = linesOf(port);
    return innermost !== undefined && linesOf(original).includes(innermost);
  }
  const { rule, place, breaks, isExamined } = original.rootCause ?? {};
  if (rule !== undefined && rule === port.rootCause?.rule) return true;
  // Without statements, a run may show only a later step of the same mistake. An examined one has its own proof.
  if ((place ?? (isExamined && rule)) !== undefined && port.rootCause?.rule !== undefined) return false;
  const hangs = port.kind === 'liveness' || port.cause === 'repeats';
  if (original.kind === 'liveness') return hangs;
  return breaks === undefined || hangs === (breaks === 'liveness');
}

/** The panic of a server's process reaches the tester as a failed check. */
function hasOwnStack({ kind, cause, stack }: FailureReport): boolean {
  return kind === 'crash' || cause === 'deadlock' || stack.includes(PANIC_TITLE);
}

function linesOf({ stack }: FailureReport): string[] {
  return placesIn(stack.join('\n')).map(({ file, line }) => `${file}:${line}`);
}

/** Tells whether the failure of a port adds something to that of the handout's test. */
function knowsMore(port: FailureReport, original: FailureReport): boolean {
  const { place, mistake } = original.rootCause ?? {};
  if (original.kind === 'build') return false;
  if (mistake !== undefined) return place === undefined && port.rootCause?.place !== undefined;
  return place === undefined || port.rootCause?.mistake !== undefined;
}
