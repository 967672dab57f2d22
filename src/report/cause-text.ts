import type { ChalkInstance } from 'chalk';
import { fitScreen, heightOf, type Paragraph } from '../base/fit-screen.ts';
import { ERROR_MAX, shownLine } from '../base/shown-text.ts';
import { hasRunLines } from '../testkit/lab-test/excerpt.ts';
import type { ProvedPlace } from '../testkit/lab-test/root-cause.ts';
import { raisedAt } from '../testkit/lab-test/user-scenario.ts';
import { type Cause, type Label, labelOf, sentenceOf } from './causes.ts';
import { LAST_START } from './excerpt-paragraphs.ts';
import { type Detail, failureRows, rowParagraphs } from './failure-rows.ts';
import { metInText, pointsWords } from './findings.ts';
import { failsWithHolds } from './judgement.ts';
import { type Fact, factsIn } from './losses.ts';
import { placeText } from './place-text.ts';
import { briefParagraphs, codeIn, codeParagraphs, type QuotedCode, wordsIn } from './quoted-code.ts';
import { testName } from './test-name.ts';
import { costText } from './test-outcome.ts';

const HEADING_CHARS_MAX = 240;
const HEADING_ROWS_MAX = 4;
const WAITS_MAX = 2;
/** Code that only surrounds the evidence is left out of an error that has more words than this. */
const WORDS_MAX = 150;
/** A heading, a verdict, a command and a few lines of code. */
const LEAST_ROWS_BESIDE_KNOWLEDGE = 9;
/** The orders in which the rows that may give way get room, on the scale of `excerpt-paragraphs.ts`. */
const ROW_ORDERS: Readonly<Record<string, number>> = { step: 0.1, 'short run': 2, layer: 4, where: 7 };
const BLANK_ORDER = 4;
/** The further lines of a row come after the code that is nearest to the subjects. */
const FURTHER_LINES_ORDER = 4;

/** The first line of a failure, in every view. */
export interface Heading {
  place: ProvedPlace | undefined;
  label: Label;
  sentence: string;
}

/** `raft.go:41:2: error: …`, as a compiler writes it. Editors need it on one line, so only a window breaks it. */
export function headingParagraph(
  { place, label, sentence }: Heading,
  paint: ChalkInstance,
  detail: Detail = 'brief',
): Paragraph {
  const head = `${paint.bold(placeText(place))}${(label === 'error' ? paint.red : paint.yellow).bold(`${label}:`)}`;
  const text = `${head} ${shownLine(sentence, detail === 'whole' ? ERROR_MAX : HEADING_CHARS_MAX)}`.trimEnd();
  return { head: '', text, indent: 2, rank: 'verdict', rowsMax: HEADING_ROWS_MAX };
}

function headingOf(cause: Cause): Heading {
  return { place: cause.failure.rootCause?.place, label: labelOf(cause), sentence: sentenceOf(cause) };
}

/** A cause in one line, with an aside in parentheses. */
export function causeHeading(cause: Cause, paint: ChalkInstance, aside?: string): string {
  const { text } = headingParagraph(headingOf(cause), paint);
  return aside === undefined ? text : `${text} ${paint.dim(`(${aside})`)}`;
}

/** The way in which a cause is shown in full. */
export interface CauseStyle {
  paint: ChalkInstance;
  /** Undefined for a pipe or a file. */
  columns?: number | undefined;
  /** False if the lines below the cause name the failing tests. */
  namesTests?: boolean;
  detail?: Detail;
  /** Rows of the view's own, below those of the failure. */
  moreRows?: readonly Fact[];
}

/** A cause with its source lines, the rule, and what it costs. @param rows the room that a window has for it. */
export function causeText(cause: Cause, style: CauseStyle, rows: number = Number.POSITIVE_INFINITY): string {
  return fitCause(causeParagraphs(cause, style), rows, style.columns).join('\n');
}

/**
 * Fits a cause to a window. One whose values and hint leave no room for the rest gets further rows, so the window scrolls. In a pipe,
 * they take no room from the rest.
 */
export function fitCause(paragraphs: readonly Paragraph[], rows: number, columns: number | undefined): string[] {
  const knowledge = paragraphs.filter(({ rank, isWhole }) => rank === 'verdict' && isWhole);
  const beside = columns === undefined ? rows : Math.min(rows, LEAST_ROWS_BESIDE_KNOWLEDGE);
  const least = knowledge.reduce((sum, each) => sum + heightOf(each, columns), beside);
  return fitScreen(paragraphs, { rows: Math.max(rows, least), columns });
}

/** A cause as paragraphs that compete for the rows of a window. A pipe gets all of them. */
export function causeParagraphs(cause: Cause, style: CauseStyle): Paragraph[] {
  const { paint, columns, namesTests = true, detail = 'brief', moreRows = [] } = style;
  const { failure } = cause;
  const quoted = withStep(codeIn(failure));
  const seen = quoted.excerpts.filter((each) => each.certainty !== 'guess' || hasRunLines([each]));
  const heading = headingOf(cause);
  const said = [heading.sentence, ...seen.flatMap(({ lead, context }) => [lead, context])];
  const hasStep = quoted.excerpts.some(({ lead }) => lead === quoted.mistake);
  const facts = causeRows(cause, detail).filter(([name]) =>
    name === 'step' ? !hasStep : name !== 'fails' || namesTests,
  );
  const rowsBeside = (table?: readonly Paragraph[]) =>
    rowParagraphs(failure, [...facts, ...moreRows], {
      paint,
      said,
      claimOf: (name, at) => ({ rank: 'proof', order: (ROW_ORDERS[name] ?? 1) + (at && FURTHER_LINES_ORDER + at) }),
      table,
    });
  // Beside waits with lines, one without any only says whom the others hold up.
  const order = seen.length === 0 ? 1 : LAST_START;
  const waits = (quoted.table ? [] : (failure.rootCause?.stall ?? []))
    .filter(({ text }) => !said.includes(text))
    .slice(0, seen.length === 0 ? WAITS_MAX : 1)
    .map(({ text }): Paragraph => ({ head: '  ', text, rank: 'proof', order, rowsMax: 3 }));
  const top = [headingParagraph(heading, paint, detail), ...waits];
  const code =
    detail === 'brief'
      ? briefParagraphs(quoted, { paint, columns }, WORDS_MAX - wordsIn([...top, ...rowsBeside()]))
      : codeParagraphs(quoted, { paint, columns });
  const rows = rowsBeside(columns === undefined ? [] : code.filter(({ role }) => role === 'table'));
  const under = rows.find(({ standsFor }) => standsFor === undefined);
  const blank: Paragraph = { head: '', text: '', rank: 'proof', order: BLANK_ORDER, under };
  return [...top, ...code, ...(code[0] && under ? [blank] : []), ...rows];
}

/** The wrong step introduces the first excerpt, unless that has a sentence of its own or is the place of a crash. */
function withStep(code: QuotedCode): QuotedCode {
  const [first, ...others] = code.excerpts;
  if (first === undefined || code.mistake === undefined || first.lead !== undefined) return code;
  if (code.excerpts.some(({ lead }) => lead === code.mistake)) return code;
  return { ...code, excerpts: [{ ...first, lead: code.mistake }, ...others] };
}

/** The rows of a cause's failure, and those about its tests. */
export function causeRows(cause: Cause, detail: Detail = 'brief'): Fact[] {
  const ofTests =
    cause.severity === 'error'
      ? { [labelOf(cause) === 'note' ? 'tests' : 'fails']: failsText(cause) }
      : { test: metInText(cause.tests), points: pointsWords(cause.failure) };
  // The line of a failed assertion is the first excerpt.
  const isQuoted = cause.failure.rootCause !== undefined && raisedAt(cause.failure) !== undefined;
  const ofFailure = failureRows(cause.failure, detail).filter(([name]) => name !== 'scenario' || !isQuoted);
  return [...ofFailure, ...factsIn(ofTests)];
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
