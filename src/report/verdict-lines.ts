import { firstNames } from '../base/first-names.ts';
import { shownLine } from '../base/shown-text.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import { type Cause, labelOf, lookAlikeOf } from './causes.ts';
import type { PartReport } from './document.ts';
import { VERDICTS, type Verdict } from './points.ts';
import { type CourseVerdict, outcomesOfPart, type TestOutcome } from './test-outcome.ts';

/** One answer about a part. The terminal, `labs ui` and the summary for CI all show these. */
export interface VerdictLine {
  state: 'passed' | 'failed' | 'open';
  text: string;
  /** The course's tests that fail. */
  details: readonly string[];
}

export const VERDICT_MARKS = { passed: '✓', failed: '✗', open: '–' } as const;

/** So many failing tests have a line of their own, so that the first error still fits the screen. */
const DETAILS_MAX = 3;
const MESSAGE_CHARS_MAX = 120;

type CourseTest = TestOutcome & { course: CourseVerdict };

/**
 * The two verdicts on a part: that of the course's tests, and then what `labs` has found beyond them.
 *
 * @param causes those of the whole report.
 * @param isRunning true if the skipped runs are still to come. A line then appears only when its answer is known.
 */
export function verdictLines(part: PartReport, causes: readonly Cause[], isRunning = false): VerdictLine[] {
  const outcomes = outcomesOfPart(part);
  const counted = (name: string, verdicts: readonly Verdict[]) => countLine(name, verdicts, isRunning);
  if (outcomes.every(({ shown }) => shown.suite === undefined)) return counted('tests', outcomes.map(verdictOf));
  const ofCourse = outcomes.filter((each): each is CourseTest => each.course !== undefined);
  const name = ofCourse.some(({ shown }) => shown.suite === 'handout')
    ? 'the course’s tests'
    : 'our stand-ins for the course’s tests';
  const first = counted(
    name,
    ofCourse.map(({ course }) => course.verdict),
  ).map(({ state, text }) => ({
    state,
    text: state === 'passed' ? `${text}, ${runsText(ofCourse)}` : text,
    details: failureDetails(ofCourse),
  }));
  const found = foundLine(part.id, ofCourse, causes);
  const stricter = outcomes.filter(({ shown }) => shown.suite === 'extra');
  const isPending = isRunning && outcomes.some(({ verdict }) => verdict === 'skipped');
  return [...first, ...(found ? [found] : isPending ? [] : counted('our stricter tests', stricter.map(verdictOf)))];
}

function verdictOf({ verdict, shown }: TestOutcome): Verdict {
  return wasStopped(shown) ? 'skipped' : verdict;
}

/** `tests: 8 of 10 pass; 1 skipped`, or no line if there is nothing to say. */
function countLine(name: string, verdicts: readonly Verdict[], isRunning: boolean): VerdictLine[] {
  const count = (verdict: Verdict) => verdicts.filter((each) => each === verdict).length;
  const state = count('failed') + count('undecided') > 0 ? 'failed' : count('skipped') > 0 ? 'open' : 'passed';
  if (verdicts.length === 0 || (isRunning && state === 'open')) return [];
  const counts = [
    `${count('passed')} of ${verdicts.length} pass`,
    count('undecided') > 0 && `${count('undecided')} could not be judged`,
    count('skipped') > 0 && `${count('skipped')} ${isRunning ? 'still to run' : 'skipped'}`,
  ];
  return [{ state, text: `${name}: ${counts.filter(Boolean).join('; ')}`, details: [] }];
}

function runsText(passing: readonly CourseTest[]): string {
  const counts = passing.map(({ course }) => course.runs);
  const [fewest, most] = [Math.min(...counts), Math.max(...counts)];
  if (fewest < most) return `in ${fewest} to ${most} runs each`;
  const each = passing.length === 1 ? '' : 'each ';
  return most === 1 ? `${each}in one run` : `${each}in ${most} of ${most} runs`;
}

/** `TestBackup3B fails 3 of 4 runs: one(5) failed to reach agreement`. Only the course's own tester is quoted. */
function failureDetails(tests: readonly CourseTest[]): string[] {
  const failing = tests.filter(({ course }) => course.verdict === 'failed');
  const nameOf = ({ shown, id }: CourseTest) => shown.goName ?? id;
  const told = failing.length > DETAILS_MAX ? failing.slice(0, DETAILS_MAX - 1) : failing;
  const others = failing.slice(told.length).map(nameOf);
  const lines = told.map((test) => {
    const { shown, course } = test;
    const count = course.runs === 1 ? 'fails its one run' : `fails ${course.failures} of ${course.runs} runs`;
    const message = shown.suite === 'handout' && VERDICTS[shown.status] === 'failed' ? shown.failure?.message : '';
    return `${nameOf(test)} ${count}${message ? `: ${shownLine(message, MESSAGE_CHARS_MAX)}` : ''}`;
  });
  return others.length === 0 ? lines : [...lines, `also failing: ${firstNames(others, 2).join(', ')}`];
}

/** The errors of a part that fail none of the course's tests; undefined if there are none. */
function foundLine(part: string, ofCourse: readonly CourseTest[], causes: readonly Cause[]): VerdictLine | undefined {
  const found = causes.flatMap((cause) => {
    if (cause.severity !== 'error' || labelOf(cause) !== 'error' || cause.failsCourse) return [];
    return cause.outcomes.some((outcome) => outcome.part === part) ? cause : [];
  });
  if (found.length === 0) return undefined;
  const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? '' : 's'}`;
  const line = (text: string) => ({ state: 'failed', text: `labs found ${text}`, details: [] }) as const;
  if (causes.some((cause) => cause.severity === 'error' && cause.failsCourse) || ofCourse.some(hasFailed))
    return line(`${counted(found.length, 'more error')}, perhaps from the same bugs`);
  const bugs = found.filter((cause) => !found.some((other) => other === lookAlikeOf(cause, causes))).length;
  if (ofCourse.length === 0) return line(`${counted(bugs, 'bug')} with its stricter tests`);
  // A port that fails by the course's own checks shows that the course's test can fail, too.
  const mayBeSeen = found.some(({ outcomes }) =>
    outcomes.some(({ shown, isFurtherFailure }) => shown.suite === 'course' && (!isFurtherFailure || shown.luck)),
  );
  const isMissed = !mayBeSeen && ofCourse.every(({ course }) => course.verdict === 'passed');
  return line(`${counted(bugs, 'more bug')}, which the course’s tests ${isMissed ? 'miss' : 'may find, too'}`);
}

function hasFailed({ course }: CourseTest): boolean {
  return course.verdict === 'failed';
}
