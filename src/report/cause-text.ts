import type { ChalkInstance } from 'chalk';
import { aroundDifference } from '../base/around-difference.ts';
import { cutMiddle } from '../base/cut-middle.ts';
import { fitScreen, type Paragraph } from '../base/fit-screen.ts';
import { shownLine } from '../base/shown-text.ts';
import { wrapText } from '../base/wrap-text.ts';
import { placesIn } from '../runner/submission/stack-map.ts';
import { hasRunLines } from '../testkit/lab-test/excerpt.ts';
import { belowHeadline, headlineOf } from '../testkit/lab-test/headline-of.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import { PANIC_TITLE, TEST_PASSES } from '../testkit/lab-test/test-run.ts';
import { raisedAt, showScenarioLine } from '../testkit/lab-test/user-scenario.ts';
import { type Cause, labelOf, sentenceOf } from './causes.ts';
import type { FailureReport } from './document.ts';
import { LAST_START } from './excerpt-paragraphs.ts';
import { metInText, pointsWords } from './findings.ts';
import { failsWithHolds } from './judgement.ts';
import { type Fact, factsIn, unlistedRule } from './losses.ts';
import { placeText } from './place-text.ts';
import { codeIn, codeParagraphs, type QuotedCode } from './quoted-code.ts';
import { testName } from './test-name.ts';
import { costText } from './test-outcome.ts';

/** Width of a row's name with the spaces around it. */
const ROW_INDENT = 12;
/** Lines of one row. `labs replay` prints all. */
const ROW_LINES_MAX = 6;
/** A run that has used up its CPU time has no source lines, so its traffic and its busiest lines get their room. */
const BUSY_LINES_MAX = 14;
const BUILD_LINES_MAX = 40;
const HEADING_ROWS_MAX = 4;
/** If this much of a tester's words is equal, they are those of the heading. */
const HEADLINE_CHARS = 100;
/** A longer value would take more than three rows. */
const COMPARED_CHARS = 180;
const STRING_CHARS = 40;
const WAITS_MAX = 2;
/** The orders in which rows get room, on the scale of `excerpt-paragraphs.ts`. */
const ROW_ORDERS: Readonly<Record<string, number>> = {
  details: 1,
  scenario: 1,
  rule: 1,
  'short run': 2,
  actual: 1,
  fails: 1,
  test: 1,
  tests: 1,
  points: 1,
  hint: 3,
  step: 0.1,
  // It comes first, because `actual` is unclear without it.
  expected: 0.9,
  when: 6,
  layer: 4,
  where: 7,
};
/** A rule that is proved broken says more than a second excerpt. */
const RULE_ORDER = 2;
/** The heading has the essence of these rows, so a small window prefers the code of a wrong step or of a key's history. */
const OBSERVED = ['expected', 'actual', 'details'];
/** If a table shows the call that has failed, a window has better uses for these rows. */
const TOLD_BY_TABLE = ['expected', 'actual', 'where'];
/** A test's advice comes right after the first line of code, and a step that a table has comes last. */
const HINT_ORDERS = { advice: 0.4, step: 9 } as const;
const BLANK_ORDER = 4;
/** The further lines of a row come after the code that is nearest to the subjects. */
const FURTHER_LINES_ORDER = 4;

/** `raft.go:41:2: error: …`, as a compiler writes it. Editors need it on one line, so only a window breaks it. */
export function causeHeading(cause: Cause, paint: ChalkInstance, columns?: number, aside = ''): string {
  const place = placeText(cause.failure.rootCause?.place);
  const label = labelOf(cause);
  const head = `${paint.bold(place)}${(label === 'error' ? paint.red : paint.yellow).bold(`${label}:`)}`;
  // The aside stays whole, because it holds a command.
  const whole = aside.replaceAll(' ', '\u00a0');
  const words = `${place}${label}: ${shownLine(sentenceOf(cause), 240)} ${whole}`.trimEnd();
  const text = wrapText('', words, columns, 2).replace(`${place}${label}:`, () => head);
  return aside === '' ? text : text.replace(whole, paint.dim(aside));
}

/** The way in which a cause is shown in full. */
export interface CauseStyle {
  paint: ChalkInstance;
  /** Undefined for a pipe or a file. */
  columns?: number | undefined;
  /** False if the lines below the cause name the failing tests. */
  namesTests?: boolean;
  /** The most lines of a long value. */
  linesMax?: number;
}

/** A cause with its source lines, the rule, and what it costs. @param rows the room that a window has for it. */
export function causeText(cause: Cause, style: CauseStyle, rows: number = Number.POSITIVE_INFINITY): string {
  return fitScreen(causeParagraphs(cause, style, Number.isFinite(rows)), { rows, columns: style.columns }).join('\n');
}

/** The same as paragraphs that compete for rows. @param isFitted false to leave out the lines that only a tall window shows. */
export function causeParagraphs(cause: Cause, style: CauseStyle, isFitted: boolean = true): Paragraph[] {
  const { paint, columns, namesTests = true, linesMax = ROW_LINES_MAX } = style;
  const { kind, rootCause } = cause.failure;
  const quoted = withStep(codeIn(cause.failure));
  const code = codeParagraphs(quoted, { paint, columns, isFitted });
  const seen = quoted.excerpts.filter((each) => each.certainty !== 'guess' || hasRunLines([each]));
  const facts = new Map(causeRows(cause));
  // General advice says nothing about this run, so it stands in only where nothing was seen. But a stricter test was
  // written for the very mistakes that it names.
  const keepsAdvice = seen.length === 0 || (cause.run.suite === 'extra' && rootCause?.place === undefined);
  const specific = rootCause?.rule ?? cause.failure.specificHint;
  if (specific || (specific === '' && !keepsAdvice)) facts.set('hint', specific);
  const [expected, actual] = [facts.get('expected'), facts.get('actual')?.split('\n')];
  if (expected !== undefined && actual?.[0] !== undefined && columns !== undefined) {
    const [wanted = '', got = ''] = aroundDifference([expected, actual[0]], COMPARED_CHARS);
    const isCutAlone = wanted === expected && !actual[0].startsWith(expected) && got !== actual[0];
    facts
      .set('expected', wanted)
      .set('actual', [isCutAlone ? shortSentence(actual[0]) : got, ...actual.slice(1)].join('\n'));
  }
  const isToldByTable = quoted.table?.showsFailure && quoted.mistake === undefined;
  if (isToldByTable && isFitted) for (const name of TOLD_BY_TABLE) facts.delete(name);
  if (!namesTests) facts.delete('fails');
  if (quoted.excerpts.some(({ lead }) => lead === quoted.mistake)) facts.delete('step');
  const said = [sentenceOf(cause), ...seen.flatMap(({ lead, context }) => [lead, context])];
  const waits = (quoted.table ? [] : (rootCause?.stall ?? [])).filter(({ text }) => !said.includes(text));
  // Beside waits with lines, one without any only says whom the others hold up.
  const waitOrder = seen.length === 0 ? 1 : LAST_START;
  const most = kind === 'build' ? BUILD_LINES_MAX : cause.failure.cause === 'cpu-limit' ? BUSY_LINES_MAX : 0;
  const besideTable = quoted.table && HINT_ORDERS[quoted.place && quoted.table.position === 0 ? 'step' : 'advice'];
  const hintOrder = quoted.mistake === undefined ? besideTable : RULE_ORDER;
  const prefersCode = quoted.mistake !== undefined || (quoted.table !== undefined && kind === 'safety');
  const rows = [...facts].flatMap(([name, text]) => {
    const lines = text
      .split('\n')
      .filter(
        (line) => line !== '' && !said.some((each) => each && (line.endsWith(each) || each.endsWith(`: ${line}`))),
      );
    const order = name === 'hint' ? hintOrder : prefersCode && OBSERVED.includes(name) ? LAST_START : undefined;
    return rowParagraphs(name, lines, { paint, linesMax: Math.max(linesMax, most), order });
  });
  return [
    { head: '', text: causeHeading(cause, paint), indent: 2, rank: 'verdict', rowsMax: HEADING_ROWS_MAX },
    ...waits
      .slice(0, seen.length === 0 ? WAITS_MAX : 1)
      .map(({ text }): Paragraph => ({ head: '  ', text, rank: 'proof', order: waitOrder, rowsMax: 3 })),
    ...code,
    ...(code[0] && rows[0] ? [{ head: '', text: '', rank: 'proof', order: BLANK_ORDER, under: rows[0] } as const] : []),
    ...rows,
  ];
}

/** Shortens the strings in a sentence, and then cuts off its end. A cut in the middle could join two clauses to a false one. */
export function shortSentence(text: string): string {
  const short = text.replaceAll(/"(?:[^"\\]|\\.)*"/g, (string) => cutMiddle(string, STRING_CHARS));
  return short.length > COMPARED_CHARS ? `${short.slice(0, COMPARED_CHARS)}…` : short;
}

/** The wrong step introduces the first excerpt, unless that has a sentence of its own or is the place of a crash. */
function withStep(code: QuotedCode): QuotedCode {
  const [first, ...others] = code.excerpts;
  if (first === undefined || code.mistake === undefined || first.lead !== undefined) return code;
  if (code.excerpts.some(({ lead }) => lead === code.mistake)) return code;
  return { ...code, excerpts: [{ ...first, lead: code.mistake }, ...others] };
}

/** A row with a paragraph for each of its lines. The last line that is shown gets a mark if more follow. */
function rowParagraphs(
  name: string,
  lines: readonly string[],
  {
    paint,
    linesMax,
    order = ROW_ORDERS[name] ?? BLANK_ORDER,
  }: { paint: ChalkInstance; linesMax: number; order?: number | undefined },
): Paragraph[] {
  const paragraphs: Paragraph[] = [];
  const isLimited = name === 'actual' || name === 'details';
  for (const [at, line] of lines.slice(0, isLimited ? linesMax : undefined).entries()) {
    const under = paragraphs.at(-1);
    const own: Paragraph = {
      head: `  ${paint.dim((at === 0 ? name : '').padEnd(ROW_INDENT - 2))}`,
      text: at === linesMax - 1 && isLimited && lines.length > linesMax ? `${line} …` : line,
      rank: 'proof',
      order: order + (at === 0 ? 0 : FURTHER_LINES_ORDER + at),
      rowsMax: 3,
      isWhole: name === 'hint',
      under,
    };
    if (under && name !== 'hint') under.refersTo = { rows: [own], otherwise: `${under.text} …` };
    paragraphs.push(own);
  }
  return paragraphs;
}

/** The facts below a cause's source lines. */
export function causeRows(cause: Cause): Fact[] {
  const { rootCause, kind, message, expected, actual, shortRun, conditions, layer, hint, scenario } = cause.failure;
  const isOriginal = cause.failure.property === TEST_PASSES;
  const isRepeated = isOriginal && shownLine(headlineOf(actual)).startsWith(message.slice(0, HEADLINE_CHARS));
  const isTold = wasStopped(cause) && rootCause?.stall !== undefined;
  // Nobody needs to be told that code should not crash, hang or race.
  const isObvious = isOriginal || kind === 'crash' || kind === 'build' || cause.failure.stack.length > 0;
  const seen = kind === 'build' && actual === message ? undefined : isRepeated ? belowHeadline(actual) : actual;
  return factsIn({
    step: rootCause?.mistake,
    rule: unlistedRule(cause.failure),
    ...(!isTold && (isObvious || expected === '' ? { details: seen } : { expected, actual: seen })),
    where: isOriginal ? testersPlaces(cause.failure) : undefined,
    scenario: scenario && !(rootCause && raisedAt(cause.failure)) ? showScenarioLine(scenario) : undefined,
    'short run': shortRun,
    when: conditions,
    layer,
    hint: rootCause?.rule ?? hint,
    ...(cause.severity === 'error'
      ? { [labelOf(cause) === 'note' ? 'tests' : 'fails']: failsText(cause) }
      : { test: metInText(cause.tests), points: pointsWords(cause.failure) }),
  });
}

/**
 * The line at which a handout's own test has failed, the line of the test's function that has led there, and that of a panic.
 * A line that the heading or an excerpt has is left out.
 */
function testersPlaces({ stack, rootCause }: FailureReport): string {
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

/** `fails 2 tests`, or for a warning `in 2A/re-election`. */
export function reachOf(cause: Cause): string {
  if (cause.severity === 'warning') return `in ${metInText(cause.tests)}`;
  const tests = testsText(cause.outcomes.length);
  return labelOf(cause) === 'note' ? `${tests} could not be judged` : `fails ${tests}`;
}

/** `3B/backup and 4 more tests; costs 8 points`. One of the course's tests has its bare name only if it fails by the course's verdict. */
function failsText(cause: Extract<Cause, { severity: 'error' }>): string {
  const { outcomes, failsCourse = [] } = cause;
  const first = outcomes.find(({ id }) => failsCourse.includes(id)) ?? outcomes[0];
  if (first === undefined) return '';
  const { id, shown, passed, failedSeeds, verdict } = first;
  const isOfCourse = failsCourse.includes(id);
  const isStricter = shown.suite === 'course' && !isOfCourse && verdict === 'failed' && shown.portOf === undefined;
  const name = testName(shown);
  // The course's verdict has counted its runs.
  const some = passed > 0 && !isOfCourse ? ` (${failedSeeds.length} of ${passed + failedSeeds.length} runs)` : '';
  const more = outcomes.length > 1 ? ` and ${testsText(outcomes.length - 1, 'more ')}` : '';
  return `${isStricter && shown.goName !== undefined ? `${name} in a stricter run` : name}${failsWithHolds(shown) ? ' with pauses' : some}${more}; ${costText(outcomes)}`;
}

function testsText(count: number, kind = ''): string {
  return `${count} ${kind}${count === 1 ? 'test' : 'tests'}`;
}
