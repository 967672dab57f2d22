import { firstNames } from '../base/first-names.ts';
import { groupBy } from '../base/group-by.ts';
import { shownLine } from '../base/shown-text.ts';
import type { Verdict } from '../runner/verdict/points.ts';
import { type Cause, labelOf } from './causes.ts';
import type { PartReport, TestReport } from './document.ts';
import { type CourseVerdict, failsWithHolds, type JudgedTest, judge } from './judgement.ts';
import { passesCourse } from './verdicts.ts';

/** One answer about a part. The terminal, `labs ui` and the summary for CI all show these. */
export interface VerdictLine {
  state: 'passed' | 'failed' | 'open';
  text: string;
  /** The course's tests that fail, or the counts behind the second verdict. */
  details: readonly string[];
}

export const VERDICT_MARKS = { passed: '✓', failed: '✗', open: '–' } as const;

/** At most this many failing tests have a line of their own, so that the first error still fits the screen. */
const DETAILS_MAX = 3;
const MESSAGE_CHARS_MAX = 200;

type CourseTest = JudgedTest & { course: CourseVerdict };

/** A verdict with the runs on which it rests. */
type Counted = Pick<JudgedTest, 'verdict' | 'runs' | 'isPending' | 'isCutShort'>;

/**
 * The two verdicts on some parts: that of the course's tests, and then what `labs` has found beyond them. With a line for the
 * users' scenarios, they account for the tally. A tick is final: a line has none while runs are pending, or after an interruption.
 *
 * @param causes those of the whole report.
 * @param shown the error that stands above the verdict. Its message is not repeated.
 */
export function verdictLines(parts: readonly PartReport[], causes: readonly Cause[], shown?: Cause): VerdictLine[] {
  const only = (isScenario: true | undefined): PartReport[] =>
    parts.map((part) => ({ ...part, tests: part.tests.filter((test) => test.isScenario === isScenario) }));
  const ofOurs = causes.filter(
    (cause) => cause.severity !== 'error' || cause.outcomes.some(({ shown }) => !shown.isScenario),
  );
  const lines = [
    ...linesOf(only(undefined), ofOurs, shown),
    ...countLine('scenarios', judge({ parts: only(true) }).tests),
  ];
  const isInterrupted = parts.some(({ tests }) => tests.some(({ skipReason }) => skipReason === 'interrupted'));
  return lines.map((line) => (isInterrupted && line.state === 'passed' ? { ...line, state: 'open' } : line));
}

function linesOf(parts: readonly PartReport[], causes: readonly Cause[], shown?: Cause): VerdictLine[] {
  const { tests } = judge({ parts });
  if (tests.every(({ runs }) => runs[0]?.suite === undefined)) return countLine('tests', tests);
  const ofCourse = tests.filter(isOfCourse);
  const others = tests.filter(({ course }) => course === undefined);
  const ours = countLine(
    others.every(({ runs }) => runs[0]?.suite === 'extra') ? 'our stricter tests' : 'our tests',
    others,
  );
  const differing = ofCourse.filter(
    ({ verdict, course }) => verdict !== course.verdict && !(course.isPending && course.verdict === 'skipped'),
  );
  const found = foundText(parts, tests, causes);
  const [text, ...details] = [...found, ...differences(differing), ...ours.map((line) => line.text)];
  const hasFailure = found.length > 0 || ours[0]?.state === 'failed' || differing.some(isRed);
  const isOpen = ours[0]?.state !== 'passed' || differing.length > 0 || tests.some(({ isPending }) => isPending);
  const state = hasFailure ? 'failed' : isOpen ? 'open' : 'passed';
  return [...courseLine(ofCourse, shown), ...(text === undefined ? [] : [{ state, text, details } as const])];
}

function isOfCourse(test: JudgedTest): test is CourseTest {
  return test.course !== undefined;
}

function isRed({ verdict }: Counted): boolean {
  return verdict === 'failed' || verdict === 'undecided';
}

function courseLine(tests: readonly CourseTest[], shown?: Cause): VerdictLine[] {
  const ports = tests.filter(({ runs }) => runs.every(({ suite }) => suite === 'course'));
  const name = `the course’s tests${ports.length > 0 && ports.length < tests.length ? ' and ours' : ''}`;
  const lucky = ports.filter(({ runs }) => runs.some(({ luck }) => luck !== undefined)).length;
  return countLine(
    name,
    tests.map(({ course }) => course),
  ).map(({ state, text }) => ({
    state: state === 'passed' && lucky > 0 ? 'open' : state,
    text: lucky > 0 ? `${text}; ${lucky} passed only by luck` : text,
    details: failureDetails(tests, shown),
  }));
}

/** `tests: 8 of 10 pass, each in one run; 1 skipped`, or no line if there is nothing to say yet. */
function countLine(name: string, tests: readonly Counted[]): VerdictLine[] {
  const having = (verdict: Verdict) => tests.filter((test) => test.verdict === verdict);
  const waiting = having('skipped').filter(({ isPending }) => isPending).length;
  if (waiting === tests.length) return [];
  const isPending = tests.some((test) => test.isPending);
  const skipped = having('skipped').length - waiting;
  if (skipped === tests.length) return [{ state: 'open', text: `${name}: ${skipped} skipped`, details: [] }];
  const passing = having('passed');
  const isOpen = isPending || passing.some(({ isCutShort }) => isCutShort);
  const counts = [
    `${passing.length} of ${tests.length} pass${isOpen ? ' so far' : ''}${runsText(passing.length > 0 ? passing : tests.filter(isRed), passing.length > 0)}`,
    having('undecided').length > 0 && `${having('undecided').length} could not be judged`,
    skipped > 0 && `${skipped} skipped`,
    isPending && (waiting > 0 ? `${waiting} still to run` : 'more runs to come'),
  ];
  const state = tests.some(isRed) ? 'failed' : isOpen || skipped > 0 ? 'open' : 'passed';
  return [{ state, text: `${name}: ${counts.filter(Boolean).join('; ')}`, details: [] }];
}

/** The number of runs of each test that passes. If none does, the runs of all together. */
function runsText(tests: readonly Counted[], arePassing: boolean): string {
  const counts = tests.map(
    ({ runs }) => runs.filter((run) => run.status !== 'skipped' && run.status !== 'build-error').length,
  );
  const total = counts.reduce((sum, count) => sum + count, 0);
  if (total === 0) return '';
  if (!arePassing) return `, after ${total === 1 ? 'one run' : `${total} runs`}`;
  const fewest = Math.min(...counts);
  const most = Math.max(...counts);
  if (fewest < most) return `, in ${fewest} to ${most} runs each`;
  return `, ${tests.length === 1 ? '' : 'each '}in ${most === 1 ? 'one run' : `${most} of ${most} runs`}`;
}

/** `TestBackup3B fails 3 of 4 runs: one(5) failed to reach agreement`. Only the course's own tester is quoted. */
function failureDetails(tests: readonly CourseTest[], shown?: Cause): string[] {
  const failing = tests.filter(({ course }) => course.verdict === 'failed');
  const room = failing.length > DETAILS_MAX ? DETAILS_MAX - 1 : DETAILS_MAX;
  const told = failing.slice(0, room);
  const others = failing.slice(told.length).map(({ name }) => name);
  const lines = told.map(({ name, course: { runs, failures } }) => {
    const count = runs.length === 1 ? 'fails its one run' : `fails ${failures.length} of ${runs.length} runs`;
    const message = failures[0]?.suite === 'handout' ? failures[0].failure?.message : '';
    return `${name} ${count}${message && message !== shown?.failure.message ? `: ${shownLine(message, MESSAGE_CHARS_MAX)}` : ''}`;
  });
  return others.length === 0 ? lines : [...lines, `also failing: ${firstNames(others, 2).join(', ')}`];
}

/** Counts the tests that the tally does not count as the course's verdict does. */
function differences(tests: readonly CourseTest[]): string[] {
  return [...groupBy(tests, (test) => differenceText(test, 1)).values()].map((alike) =>
    differenceText(alike[0], alike.length),
  );
}

function differenceText({ course, verdict, runs }: CourseTest, count: number): string {
  const word = (one: string, several: string) => (count === 1 ? one : several);
  const tests = word('test', 'tests');
  const pass = word('passes', 'pass');
  const fail = word('fails', 'fail');
  if (course.verdict === 'passed' && runs.some(failsWithHolds))
    return `${count} of the course’s tests ${fail} if a goroutine pauses at a bad moment`;
  if (course.verdict === 'passed' && verdict === 'failed')
    return `${count} ${tests} ${pass} the course’s checks and ${fail} our stricter ones`;
  const kind = { passed: 'passing', failed: 'failing', undecided: 'unjudged', skipped: 'skipped' }[course.verdict];
  if (verdict === 'failed') return `${count} ${kind} ${tests} ${fail} our stricter checks`;
  const stopped = `${word('was', 'were')} stopped, which counts as skipped`;
  const result = { passed: pass, undecided: 'could not be judged', skipped: stopped }[verdict];
  return `${count} ${kind} ${tests} ${result} in a further run`;
}

/** The bugs that only labs has found. While the course's tests fail, any further error may come from the same bug. */
function foundText(parts: readonly PartReport[], tests: readonly JudgedTest[], causes: readonly Cause[]): string[] {
  const ofCourse = tests.filter(isOfCourse);
  const errors = causes.flatMap((cause) => (cause.severity === 'error' && labelOf(cause) === 'error' ? cause : []));
  const found = errors.filter(({ outcomes }) => outcomes.some(({ part }) => parts.some(({ id }) => id === part)));
  const hasCourseFailed = errors.some(({ failsCourse }) => failsCourse) || ofCourse.some(({ course }) => isRed(course));
  if (found.length === 0 || hasCourseFailed) return [];
  // One bug may break several rules.
  const bugs = found.length === 1 ? '1 bug' : `${found.length} errors`;
  if (ofCourse.length === 0) return [`labs found ${bugs} with its stricter tests`];
  const hasPassed = ofCourse.every(
    ({ course }) => course.verdict === 'passed' && !course.isPending && !course.isCutShort,
  );
  // If one of our versions fails by the course's own checks, the course's test can fail, too.
  const showsRisk = (run: TestReport) =>
    run.luck || failsWithHolds(run) || (run.failure !== null && !passesCourse(run));
  const isMissed = hasPassed && !tests.some(({ runs }) => runs.some(showsRisk));
  return [`labs found ${bugs}, which the course’s tests ${isMissed ? 'miss' : 'may find, too'}`];
}
