import type { ChalkInstance } from 'chalk';
import { aroundDifference } from '../base/around-difference.ts';
import { cutMiddle } from '../base/cut-middle.ts';
import type { Paragraph } from '../base/fit-screen.ts';
import { shownLine } from '../base/shown-text.ts';
import { placesIn } from '../runner/submission/stack-map.ts';
import { NO_DATA_RACE } from '../testkit/lab-test/data-races.ts';
import type { FindingReason } from '../testkit/lab-test/finding.ts';
import { belowHeadline, headlineOf } from '../testkit/lab-test/headline-of.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import { PANIC_TITLE, TEST_PASSES } from '../testkit/lab-test/test-run.ts';
import { showScenarioLine } from '../testkit/lab-test/user-scenario.ts';
import type { FailureReport } from './document.ts';
import { HIDDEN } from './hide-tests.ts';
import { type Fact, factsIn, unlistedRule } from './losses.ts';

/** Width of a row's name with the spaces around it. */
const ROW_INDENT = 12;
/** If this much of a tester's words is equal, they are those of the heading. */
const HEADLINE_CHARS = 100;
/** Our own sentences are shorter, so only a submission's values are ever cut. */
const LINE_CHARS_MAX = 400;
const STRING_CHARS = 60;
const LINES_MAX = 6;
/** A run that has used up its CPU time has no source lines, so its traffic and its busiest lines get their room. */
const BUSY_LINES_MAX = 14;
const BUILD_LINES_MAX = 40;
/** The operations that the checker's sentence names, once more and one by one. */
const WITNESS_LINE = /, called at [\d.]+ ms/;

const VALUES = ['expected', 'actual'];
/** What is known for sure. No window is too small for these rows, and no excerpt takes their room. */
const KNOWLEDGE = ['rule', ...VALUES, 'details', 'hint'];

/**
 * How much is told. `labs test` is `brief`, and `labs explain` adds the run's circumstances. A file, which has no window to fit,
 * gets the `whole` of every value.
 */
export type Detail = 'brief' | 'explained' | 'whole';

type Told = FailureReport & { reason?: FindingReason };

/** The rows below a failure's heading and its code. Every view takes them from here. */
export function failureRows(failure: Told, detail: Detail): Fact[] {
  const { rootCause, kind, stack, scenario, reason } = failure;
  if (kind === HIDDEN) return [];
  const isBrief = detail === 'brief';
  // Without a wrong step, a place or a history, nothing else tells what has happened.
  const needsStory =
    (rootCause?.mistake ?? rootCause?.excerpts?.[0]?.lead ?? rootCause?.place ?? rootCause?.table) === undefined;
  return factsIn({
    step: rootCause?.mistake,
    rule: unlistedRule(failure),
    ...observedRows(failure, detail),
    where: isBrief ? testersPlaces(failure) : stack.join('\n'),
    scenario: scenario && showScenarioLine(scenario),
    'short run': isBrief && !needsStory ? undefined : failure.shortRun,
    // Such a warning would be an error without its conditions.
    when: isBrief && reason !== 'advice' ? undefined : failure.conditions,
    layer: failure.layer,
    hint: rootCause?.rule ?? hintRow(failure, isBrief),
  });
}

/** The usual causes give way to a hint about this run, or at least follow it. */
function hintRow({ hint, specificHint }: FailureReport, isBrief: boolean): string | undefined {
  if (!specificHint) return hint;
  return isBrief ? specificHint : [...new Set(`${specificHint}\n${hint}`.split('\n'))].join('\n');
}

function observedRows(failure: FailureReport, detail: Detail): Record<string, string> {
  const { rootCause, kind, message, expected, actual, observed } = failure;
  if ((wasStopped({ failure }) && rootCause?.stall !== undefined) || (kind === 'build' && actual === message))
    return {};
  const isOriginal = failure.property === TEST_PASSES;
  const isRepeated = isOriginal && shownLine(headlineOf(actual)).startsWith(message.slice(0, HEADLINE_CHARS));
  const lines = (isRepeated ? belowHeadline(actual) : actual).split('\n');
  // Without a sentence above them, the operations are all that was observed.
  const skipsWitness = detail === 'brief' && observed === 'not-linearizable' && !WITNESS_LINE.test(lines[0] ?? '');
  const seen = lines.filter((line) => line !== '' && !(skipsWitness && WITNESS_LINE.test(line)));
  // Nobody needs to be told that code should not crash, hang or race.
  const isHang = kind === 'liveness' && failure.stack.length > 0;
  const isObvious =
    isOriginal || isHang || ['crash', 'build'].includes(kind) || failure.property === NO_DATA_RACE || expected === '';
  const all = [isObvious ? '' : expected, ...seen];
  const [wanted = '', ...got] = detail === 'whole' ? all : aroundDifference(all, LINE_CHARS_MAX, shortSentence);
  const most = detail === 'brief' ? (longOutputLines(failure) ?? LINES_MAX) : got.length;
  const text = `${got.slice(0, most).join('\n')}${got.length > most ? ' …' : ''}`;
  return isObvious ? { details: text } : { expected: wanted, actual: text };
}

/** The most lines of details that are the output of a compiler or a profiler. Undefined for all others. */
function longOutputLines({ kind, cause }: FailureReport): number | undefined {
  return kind === 'build' ? BUILD_LINES_MAX : cause === 'cpu-limit' ? BUSY_LINES_MAX : undefined;
}

/** Shortens the strings in a sentence, and then cuts off its end. A cut in the middle could join two clauses to a false one. */
function shortSentence(text: string, mostChars: number): string {
  if (text.length <= mostChars) return text;
  const short = text.replaceAll(/"(?:[^"\\]|\\.)*"/g, (string) => cutMiddle(string, STRING_CHARS));
  return short.length > mostChars ? `${short.slice(0, mostChars - 1)}…` : short;
}

/**
 * The line at which a handout's own test has failed, the line of the test's function that has led there, and that of a panic.
 * A line that the heading or an excerpt has is left out.
 */
function testersPlaces({ property, stack, rootCause }: FailureReport): string {
  if (property !== TEST_PASSES) return '';
  const end = stack.findIndex((frame) => !frame.startsWith('at '));
  const frames = end < 0 ? stack : stack.slice(0, end);
  const isQuoted = (frame = '') =>
    placesIn(frame).some(({ file, line }) =>
      rootCause?.excerpts?.some((each) => each.file === file && each.line === line),
    );
  const panic = stack.indexOf(PANIC_TITLE);
  const ofPanic = panic < 0 || isQuoted(stack[panic + 1]) ? [] : stack.slice(panic, panic + 2);
  // The goroutine that has panicked may be the student's own. Its frames then say no more than the excerpts do.
  const ofTest = isQuoted(frames[0]) ? [] : new Set([frames[0], frames.at(-1)]);
  return [...ofTest, ...ofPanic].join('\n').trim();
}

export interface RowSetting {
  paint: ChalkInstance;
  /** The sentences that stand above the rows, and are not repeated. */
  said: readonly (string | undefined)[];
  /** The claim to a window's room of a line that is not {@link KNOWLEDGE}, given its position in its row. */
  claimOf(name: string, at: number): Pick<Paragraph, 'rank' | 'order'>;
  /** The paragraphs of the failure's table, in a view that has no room for repeating it. */
  table?: readonly Paragraph[] | undefined;
}

/** The title of a hang's table names the call that waits, and so do the values. */
function repeatsTable({ observed, rootCause }: FailureReport): boolean {
  return observed === 'call-waits' && rootCause?.table?.showsFailure === true;
}

/** A paragraph for each line of a failure's rows. The last line that a window shows of a row gets a mark if more follow. */
export function rowParagraphs(failure: Told, rows: readonly Fact[], setting: RowSetting): Paragraph[] {
  const { paint, said, claimOf, table = [] } = setting;
  const isSaid = (line: string) => said.some((each) => each && (line.endsWith(each) || each.endsWith(`: ${line}`)));
  // A short value may happen to be the end of a sentence.
  const linesOf = (name: string, text = '') =>
    text.split('\n').filter((line, at) => line !== '' && ((at === 0 && VALUES.includes(name)) || !isSaid(line)));
  const brief = new Map(failureRows(failure, 'brief'));
  // A further line of a value is a remark, which the table lacks.
  const givesWay = table.length > 0 && repeatsTable(failure) && linesOf('actual', brief.get('actual')).length === 1;
  return rows.flatMap(([name, text]) => {
    const isLongOutput = name === 'details' && longOutputLines(failure) !== undefined;
    const known = KNOWLEDGE.includes(name) ? (isLongOutput ? 1 : linesOf(name, brief.get(name)).length) : 0;
    const paragraphs: Paragraph[] = [];
    for (const [at, line] of linesOf(name, text).entries()) {
      const under = paragraphs.at(-1);
      const head = `  ${paint.dim((at === 0 ? name : '').padEnd(ROW_INDENT - 2))}`;
      const own: Paragraph =
        at < known
          ? { head, text: line, rank: 'verdict', rowsMax: Number.POSITIVE_INFINITY, isWhole: true }
          : { head, text: line, ...claimOf(name, at), rowsMax: 3, under };
      if (givesWay && VALUES.includes(name)) own.standsFor = table;
      if (under && at >= known) under.refersTo = { rows: [own], otherwise: `${under.text} …` };
      paragraphs.push(own);
    }
    return paragraphs;
  });
}
