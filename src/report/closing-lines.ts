import type { ChalkInstance } from 'chalk';
import type { Paragraph } from '../base/fit-screen.ts';
import { showNumber } from '../base/show-number.ts';
import { layOut, rowsOf, wrapText } from '../base/wrap-text.ts';
import { type Cause, labelOf } from './causes.ts';
import type { PartReport, ReportDocument, TestReport } from './document.ts';
import { failsWithHolds, type JudgedTest, judge } from './judgement.ts';
import { markOf, markText } from './mark.ts';
import type { Terminal } from './test-line.ts';
import { testName } from './test-name.ts';
import { countVerdicts } from './test-outcome.ts';
import { VERDICT_MARKS, type VerdictLine } from './verdict-lines.ts';

/** A command that the report recommends. */
export interface NextStep {
  command: string;
  purpose: string;
}

/** True if no test has points. A score of 0 would then say nothing about the code. */
export function lacksScore(parts: readonly PartReport[]): boolean {
  return parts.every(({ tests }) => tests.every(({ points }) => points === 0));
}

/** The last line of a report for people. Scripts read it from a pipe, so the points keep their form there, and a bonus has a line above it. */
export function tallyLine(document: ReportDocument, paint: ChalkInstance, terminal?: Terminal): string {
  const { passed, failed, undecided, skipped } = countVerdicts(judge(document).tests);
  const { earned, points } = document.summary;
  const open = [
    ...(undecided > 0 ? [`${undecided} without a verdict`] : []),
    ...(skipped > 0 ? [`${skipped} skipped`] : []),
  ];
  const sums = [`${passed} passed`, `${failed} failed`, ...open].join(', ');
  const counts = (failed > 0 ? paint.red : open.length > 0 ? paint.yellow : paint.green)(sums);
  if (terminal !== undefined && lacksScore(document.parts)) return counts;
  const mark = markOf(document.parts);
  if (terminal !== undefined) return `${counts}   ${markText(mark, showNumber)}`;
  const line = `${counts}   ${markText({ earned, points }, showNumber)}`;
  return mark.bonus === undefined ? line : `${markText(mark, showNumber)}. Together:\n${line}`;
}

export function nextLines(steps: readonly NextStep[], paint: ChalkInstance, terminal: Terminal | undefined): string[] {
  return steps.map(({ command, purpose }, at) => {
    const typed = `${at === 0 ? 'next:' : 'or:  '} ${asTyped(command, terminal)}`;
    return layOut(`${paint.bold(typed)}   ${paint.dim(`# ${purpose}`)}`, terminal?.columns);
  });
}

/** A line that comes right after the verdict in importance, and is shown whole or not at all. */
export function whole(text: string): Paragraph {
  return { head: '', text, rank: 'seen', rowsMax: Number.POSITIVE_INFINITY };
}

/** The warning that the course's tester passes a test only by luck. */
export function luckText(run: TestReport, paint: ChalkInstance, terminal?: Terminal): string[] {
  const { luck } = run;
  if (luck === undefined) return [];
  const { failing, seeds, replay } = luck;
  const sentence = `${testName(run)} passed by luck: the course’s checks fail in ${failing.length} of ${seeds} more seeds`;
  const heading = paint.yellow.bold(wrapText('', sentence, terminal?.columns));
  return [`${heading}\n  ${paint.dim('replay'.padEnd(10))}${asTyped(replay, terminal)}`];
}

/** A command as it is typed in this terminal. The version of Go matters only on another machine. */
export function asTyped(command: string, terminal: Terminal | undefined): string {
  if (terminal === undefined) return command;
  return command.replace(/^labs/, () => terminal.labs).replace(/ --go \S+$/, '');
}

const VERDICT_ROWS_MAX = 2;

/** The things that only the command knows, for the end of its report. */
export interface Closing {
  terminal?: Terminal | undefined;
  /** Sentences about the command. */
  notes?: readonly string[];
  /** Lines about the changes since the last command. */
  changes?: readonly string[];
  next?: readonly NextStep[];
  /** True if the command has stopped early, in a terminal. */
  hasStopped?: boolean;
  /** False if the report does not become the last one, so that its causes have no numbers. */
  isKept?: boolean;
  /** The rows that the command prints after the report, as `--watch` does. */
  rowsBelow?: number;
}

interface StopVerdict {
  state: VerdictLine['state'];
  /** Wordings of the verdict, the fullest first. */
  wordings: string[];
}

/** The tests that the verdict counts: the course's, if the report has any. */
interface Counted {
  /** `the course’s 8 tests` */
  all: string;
  tests: Pick<JudgedTest, 'name' | 'verdict' | 'runs' | 'isCutShort'>[];
}

/**
 * The last rows of a terminal after an early stop: one verdict and one command. They have no points and no tally, because both would
 * count tests that have not run.
 */
export function stopLines(
  document: ReportDocument,
  causes: readonly Cause[],
  paint: ChalkInstance,
  surroundings: Closing,
): Paragraph[] {
  const { terminal, changes = [], next = [] } = surroundings;
  const { state, wordings } = stopVerdict(judge(document).tests, causes[0]);
  const [part, otherPart] = document.parts;
  const label =
    part !== undefined && otherPart === undefined ? `${/^\d+$/.test(part.id) ? 'Lab ' : ''}${part.id}: ` : '';
  const mark = state === 'failed' ? paint.red(VERDICT_MARKS.failed) : paint.dim(VERDICT_MARKS.open);
  const texts = wordings.map((words) => `${label}${words}`);
  const fits = (text: string) => rowsOf(wrapText(`${mark} `, text, terminal?.columns)) <= VERDICT_ROWS_MAX;
  const command = nextLines(next.slice(0, 1), paint, terminal);
  const between = changes.length === 0 && command.length > 0 ? [''] : changes;
  return [
    { head: `${mark} `, text: texts.find(fits) ?? texts.at(-1) ?? '', rank: 'verdict' },
    ...otherCauses(causes, surroundings).map((line) => whole(`  ${line}`)),
    ...between.map((text): Paragraph => ({ head: '', text, rank: 'proof', order: text === '' ? 9 : 3 })),
    ...command.map(whole),
  ];
}

/** Tells whether `labs explain` finds a cause by its number. */
export function isExplainable({ run }: Cause, { isKept = true }: Closing): boolean {
  return isKept && run.realClock === undefined;
}

/** A screen has one cause, and this sentence about the others. */
export function otherCauses([first, ...others]: readonly Cause[], surroundings: Closing): string[] {
  const counts = (['error', 'warning', 'note'] as const).flatMap((label) => {
    const { length } = others.filter((cause) => labelOf(cause) === label);
    const more = first && labelOf(first) === label ? 'more ' : '';
    return length === 0 ? [] : `${length} ${more}${label}${length === 1 ? '' : 's'}`;
  });
  const numbers = others.length === 1 ? '2' : `2 ${others.length === 2 ? 'and' : 'to'} ${others.length + 1}`;
  const way = others.every((cause) => isExplainable(cause, surroundings))
    ? `see labs explain ${numbers}`
    : 'add --reporter list';
  return counts.length === 0 ? [] : [`labs found ${counts.join(' and ')}: ${way}.`];
}

function stopVerdict(tests: readonly JudgedTest[], first: Cause | undefined): StopVerdict {
  const counted = countedOf(tests);
  if (counted.tests.some(({ verdict }) => verdict === 'failed'))
    return { state: 'failed', wordings: failingWordings(counted, tests) };
  const passing = passingText(counted);
  const shown = first?.severity === 'error' ? tests.find(({ runs }) => runs.includes(first.run)) : undefined;
  if (first === undefined || shown === undefined)
    return { state: 'open', wordings: [`${passing ?? 'no test has ended'}.`] };
  const error = errorText(first, shown);
  const isUnmade = counted.tests.every(({ verdict, isCutShort }) => verdict === 'skipped' && isCutShort);
  const outlook = isUnmade ? [`${error}. With --no-bail, ${counted.all} run, too.`] : [];
  const isNamed = counted.tests.length === 1 && counted.tests[0]?.name === shown.name;
  const contrast = isNamed ? errorText(first, shown, 'it') : error;
  return {
    state: labelOf(first) === 'error' ? 'failed' : 'open',
    wordings: passing === undefined ? [...outlook, `${error}.`] : [`${passing}, but ${contrast}.`, `${error}.`],
  };
}

function countedOf(tests: readonly JudgedTest[]): Counted {
  const ofCourse = tests.flatMap((test) => (test.course ? { ...test.course, name: test.name } : []));
  return ofCourse.length > 0
    ? { all: `the course’s ${ofCourse.length} tests`, tests: ofCourse }
    : { all: `the ${tests.length} tests`, tests: [...tests] };
}

/** `2 of the course’s 8 tests fail: TestA and TestB.`, and when the other tests will run. */
function failingWordings({ all, tests }: Counted, everyTest: readonly JudgedTest[]): string[] {
  const failing = tests.filter(({ verdict }) => verdict === 'failed');
  const names = failing.map(({ name }) => name);
  const isSingle = failing.length === 1;
  const unmade = tests.filter(({ verdict, isCutShort }) => verdict === 'skipped' && isCutShort).length;
  const verb = isSingle ? 'fails' : 'fail';
  const count = `${failing.length} of ${all} ${verb}`;
  const lists = [names.join(', '), ...(names.length > 2 ? [`${names[0]} and ${names.length - 1} more`] : [])];
  const share = isSingle ? shareOf(failing[0]?.runs ?? []) : '';
  if (unmade > 0)
    return [
      ...lists.map((list) => `${list} ${verb}${share}; ${unmade} of ${all} did not run.`),
      `${count}; ${unmade} did not run.`,
    ];
  const facts = tests.length === 1 ? [`${names[0]} fails`] : lists.map((list) => `${count}: ${list}`);
  const hasUnmadeStricter = everyTest.some(
    ({ verdict, runs, isCutShort }) => verdict === 'skipped' && isCutShort && runs[0]?.suite === 'extra',
  );
  const ours = everyTest.some(({ runs }) => runs[0]?.suite === 'handout') ? 'Our tests' : 'Our stricter tests';
  const outlook = hasUnmadeStricter ? ` ${ours} run once ${isSingle ? 'it passes' : 'these pass'}.` : '';
  const sentences = facts.map((fact) => `${fact}${share}.`);
  return [...sentences.flatMap((sentence) => [`${sentence}${outlook}`, sentence]), `${count}.${outlook}`];
}

/** How often a test fails, if it has passed with other seeds. */
function shareOf(runs: JudgedTest['runs']): string {
  const statuses = runs.map(({ courseStatus, status }) => courseStatus ?? status).filter((each) => each !== 'skipped');
  const failures = statuses.filter((status) => status !== 'passed').length;
  return failures < statuses.length ? `, in ${failures} of ${statuses.length} runs` : '';
}

/** Undefined if no test has passed. */
function passingText({ all, tests }: Counted): string | undefined {
  const passing = tests.filter(({ verdict }) => verdict === 'passed');
  if (passing.length === 0) return undefined;
  const isOpen = passing.length < tests.length || tests.some(({ isCutShort }) => isCutShort);
  const which =
    tests.length === 1 ? tests[0]?.name : passing.length < tests.length ? `${passing.length} of ${all}` : all;
  return `${which} ${passing.length === 1 ? 'passes' : 'pass'}${isOpen ? ' so far' : ''}`;
}

/** What has become of the run that an error shows, although none of the course's tests fails. */
function errorText(cause: Cause, test: JudgedTest, name: string = test.name): string {
  const { run } = cause;
  if (labelOf(cause) === 'note') return `labs could not judge ${name}`;
  if (run.isScenario) return `the scenario ${run.id} fails`;
  if (run.suite === 'extra') return `our stricter test ${run.id} fails`;
  if (failsWithHolds(run)) return `${name} fails if a goroutine pauses at a bad moment`;
  if (run.suite === 'course' && test.course === undefined) return `our test ${run.id} fails`;
  return `${name} fails ${run.strategy === undefined ? 'one of our stricter checks' : 'with another order of events'}`;
}
