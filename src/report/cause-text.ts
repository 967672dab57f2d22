import type { ChalkInstance } from 'chalk';
import { shownLine } from '../base/shown-text.ts';
import { wrapText } from '../base/wrap-text.ts';
import { joinToken } from '../execution/token.ts';
import { splitAdvice } from '../testkit/lab-test/failure.ts';
import { wasStopped } from '../testkit/lab-test/only-repeats.ts';
import { linesBesideStall, type QuotedLine, type RootCause, type StallFact } from '../testkit/lab-test/root-cause.ts';
import { PANIC_TITLE, TEST_PASSES } from '../testkit/lab-test/test-run.ts';
import { type Cause, labelOf, sentenceOf } from './causes.ts';
import { costText } from './costs.ts';
import type { FailureReport } from './document.ts';
import { FINDING_WORDS } from './findings.ts';
import { failsWithHolds } from './judgement.ts';
import { NO_PLACE, placeText, sentenceAt } from './place-text.ts';
import { momentLines, quotedRow, stallLines } from './seen-lines.ts';

/** Width of a row's name with the spaces around it. */
const ROW_INDENT = 12;
/** Lines of one row. `labs replay` prints all. */
const ROW_LINES_MAX = 4;
/** A run that has used up its CPU time has no source lines, so its traffic and its busiest lines get their room. */
const BUSY_LINES_MAX = 14;
/** Without a proved place, guesses are added only while there are fewer rows than this. */
const EVIDENCE_ROWS_MAX = 9;
const COURSE_LABEL = 'the course’s test fails:';

/** `raft.go:41:2: error: …`, as a compiler writes it. Editors need it on one line, so only a window breaks it. */
export function causeHeading(cause: Cause, paint: ChalkInstance, columns?: number, aside = ''): string {
  const proved = cause.failure.rootCause?.place;
  const place = placeText(proved);
  const label = labelOf(cause);
  const head = `${paint.bold(place)}${(label === 'error' ? paint.red : paint.yellow).bold(`${label}:`)}`;
  // The aside stays whole, because it holds a command.
  const whole = aside.replaceAll(' ', '\u00a0');
  const words = `${place}${label}: ${sentenceAt(proved, shownLine(sentenceOf(cause), 240))} ${whole}`.trimEnd();
  const text = wrapText('', words, columns, 2).replace(`${place}${label}:`, () => head);
  return aside === '' ? text : text.replace(whole, paint.dim(aside));
}

/**
 * A cause with its source lines, the rule, and what it costs.
 *
 * @param isBrief true to leave out the usual causes, which say nothing about this run.
 */
export function causeText(
  cause: Cause,
  paint: ChalkInstance,
  columns?: number,
  { linesMax = ROW_LINES_MAX, isBrief = false }: { linesMax?: number; isBrief?: boolean } = {},
): string {
  const { kind } = cause.failure;
  const linesOf = (name: string, text = '') => rowLines([name, text], paint, columns);
  const facts = new Map(ownRows(cause));
  const [general, specific] = splitAdvice(facts.get('hint') ?? '');
  // General advice gives its lines to what was seen, before any of that is cut.
  const isFull = kind !== 'build' && linesOf('actual', facts.get('actual')).length > linesMax;
  if ((isFull || isBrief) && facts.has('hint')) facts.set('hint', specific);
  const most = Math.max(
    linesMax + linesOf('hint', general).length,
    cause.failure.cause === 'cpu-limit' ? BUSY_LINES_MAX : 0,
  );
  const rows = [...facts].flatMap(([name, text]) => {
    const lines = linesOf(name, text);
    const isCut = name === 'actual' && isFull && lines.length > most;
    return isCut ? [...lines.slice(0, most - 1), `${' '.repeat(ROW_INDENT)}…`] : lines;
  });
  const heading = causeHeading(cause, paint, columns);
  return [...courseLines(cause, paint, columns), heading, ...evidenceLines(cause, paint, columns), ...rows].join('\n');
}

type Row = [name: string, text: string];

function rowLines([name, text]: Row, paint: ChalkInstance, columns: number | undefined): string[] {
  return text === ''
    ? []
    : wrapText(`  ${paint.dim(name.padEnd(ROW_INDENT - 2))}`, text, columns, ROW_INDENT).split('\n');
}

/** The failure of the course's own test, above the lines that another run adds to it. */
function courseLines(cause: Cause, paint: ChalkInstance, columns: number | undefined): string[] {
  if (cause.severity !== 'error' || cause.course === undefined) return [];
  const { failure } = cause.course;
  const { stall = [], lastMoments = [], mistake = '', rule } = failure.rootCause ?? {};
  const last = cause.failure.rootCause?.place || stall.length > 0 ? [] : lastMoments.slice(-1);
  return [
    wrapText('', `${COURSE_LABEL} ${shownLine(failure.message, 240)}`, columns, 2).replace(COURSE_LABEL, (label) =>
      paint.red.bold(label),
    ),
    ...stallLines(waitOfCourse(cause), paint, columns),
    // Event numbers are for `labs explain`, which takes the other run.
    ...momentLines(
      last.map(({ event: _, ...moment }) => moment),
      paint,
      columns,
    ),
    ...rowLines(['step', rule === cause.failure.rootCause?.rule ? '' : mistake], paint, columns),
    ...rowLines(['where', testersPlaces(failure)], paint, columns),
    paint.dim(wrapText('', `The rest is from ${otherRunText(cause)}:`, columns)),
  ];
}

/** The first wait of the course's test. Beside a proved place it is shown only if `go test` would show it, too. */
function waitOfCourse(cause: Cause): StallFact[] {
  const failure = cause.severity === 'error' ? cause.course?.failure : undefined;
  const isWanted = failure?.kind === 'liveness' || cause.failure.rootCause?.place === undefined;
  return (isWanted && failure?.rootCause?.stall?.slice(0, 1)) || [];
}

function otherRunText({ run }: Cause): string {
  return `another run, ${run.portOf === undefined ? joinToken(run) : 'our version of this test'}`;
}

/** The proved lines, then what was seen, and then the guesses that still have room. */
function evidenceLines(cause: Cause, paint: ChalkInstance, columns: number | undefined): string[] {
  const { failure, severity } = cause;
  // The output of a compiler names all its lines.
  if (failure.rootCause === undefined || failure.kind === 'build') return [];
  const { place, stall = [], lastMoments = [] } = failure.rootCause;
  const lines = linesBesideStall(failure.rootCause);
  const above = waitOfCourse(cause).flatMap((fact) => fact.lines);
  const isAbove = ({ file, line }: QuotedLine) => above.some((each) => each.file === file && each.line === line);
  const others = stall.map((fact) =>
    fact.lines.slice(0, 1).some(isAbove) ? { ...fact, lines: fact.lines.filter((each) => !isAbove(each)) } : fact,
  );
  const waits = stallLines(others, paint, columns);
  const faults = lastMoments.filter(({ who }) => who === '');
  if (place !== undefined) {
    // A stack does not tell that its server has just restarted, and a native run has no guesses that would.
    const before = failure.rootCause.isExamined || failure.rootCause.mistake ? [] : faults.slice(-2);
    return [...sourceLines({ lines, place }, paint, columns), ...momentLines(before, paint, columns), ...waits];
  }
  // The waits of a stall tell its last exchange.
  const moments = stall.length > 0 ? faults.slice(-1) : lastMoments;
  const seen = [...momentLines(severity === 'error' ? moments : [], paint, columns), ...waits];
  const room = Math.max(0, EVIDENCE_ROWS_MAX - seen.join('\n').split('\n').length);
  // Beside a stall, a cause has only the guesses that the stall does not replace.
  return [...seen, ...sourceLines({ lines: stall.length > 0 ? lines : lines.slice(0, room) }, paint, columns)];
}

/** The facts below a cause's source lines on a page. */
export function causeRows(cause: Cause): Row[] {
  if (cause.severity !== 'error' || cause.course === undefined) return ownRows(cause);
  const { run, failure } = cause.course;
  return [
    ['course', `${run.goName ?? run.id} fails: ${failure.message}\n${testersPlaces(failure)}`],
    ['run', `everything else here is from ${otherRunText(cause)}`],
    ...ownRows(cause),
  ];
}

function ownRows(cause: Cause): Row[] {
  const { rootCause, kind, message, expected, actual, conditions, layer, hint } = cause.failure;
  const isOriginal = cause.failure.property === TEST_PASSES;
  const isKnown = rootCause?.mistake !== undefined;
  const isUnproved = labelOf(cause) !== 'note' && rootCause?.isExamined && !rootCause.place && !rootCause.stall;
  const isTold = isKnown || (wasStopped(cause) && rootCause?.stall !== undefined);
  return Object.entries({
    place: isUnproved ? NO_PLACE : undefined,
    result: isKnown ? message : undefined,
    // Nobody needs to be told that code should not crash, hang or race.
    expected: isTold || kind === 'crash' || kind === 'build' || cause.failure.stack.length > 0 ? undefined : expected,
    actual: isTold || ((isOriginal || kind === 'build') && actual === message) ? undefined : actual,
    where: isOriginal ? testersPlaces(cause.failure) : undefined,
    when: conditions,
    layer,
    hint: isKnown ? rootCause.rule : hint,
    ...(cause.severity === 'error'
      ? { [labelOf(cause) === 'note' ? 'tests' : 'fails']: failsText(cause) }
      : { points: `none are lost: ${FINDING_WORDS[cause.failure.reason]}` }),
  }).filter((row): row is [string, string] => Boolean(row[1]));
}

/** The line at which a handout's own test has failed, the line of the test's function that has led there, and that of a panic. */
function testersPlaces({ stack }: FailureReport): string {
  const end = stack.findIndex((frame) => !frame.startsWith('at '));
  const frames = end < 0 ? stack : stack.slice(0, end);
  const panic = stack.indexOf(PANIC_TITLE);
  return [...new Set([frames[0], frames.at(-1)]), ...(panic < 0 ? [] : stack.slice(panic, panic + 2))]
    .join('\n')
    .trim();
}

/** `fails 2 tests`; nothing for a warning. */
export function reachOf(cause: Cause): string | undefined {
  if (cause.severity === 'warning') return undefined;
  const tests = testsText(cause.outcomes.length);
  return labelOf(cause) === 'note' ? `${tests} could not be judged` : `fails ${tests}${doubtOf(cause)}`;
}

/** The lines in the order of their files, with a mark at that of the heading, and at each guess. */
function sourceLines(
  { lines, place }: Pick<RootCause, 'lines' | 'place'>,
  paint: ChalkInstance,
  columns = Number.POSITIVE_INFINITY,
): string[] {
  const [first] = lines;
  const files = lines.map(({ file }) => file);
  const placeOf = ({ file, line }: QuotedLine) =>
    file === place?.file ? `${line}` : `${file.replace(/.*[/\\]/, '')} ${line}`;
  const width = Math.max(
    ROW_INDENT - 5,
    ...lines.map((each) => placeOf(each).length + (each.isGuess ? 'guess'.length - 1 : 0)),
  );
  return lines
    .toSorted((a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line)
    .map((each) => {
      const mark = each.isGuess
        ? 'guess'
        : each === first && lines.length > 1 && place?.function === undefined
          ? '>'
          : '';
      const head = `${mark} ${placeOf(each).padStart(width + 1 - mark.length)} │ `;
      return quotedRow(head, each, paint, columns);
    });
}

/** `TestBackup3B and 4 more tests; costs 8 points`. A test has the course's name only if it fails by the course's verdict. */
function failsText(cause: Extract<Cause, { severity: 'error' }>): string {
  const { outcomes, failsCourse = [] } = cause;
  const first = outcomes.find(({ id }) => failsCourse.includes(id)) ?? outcomes[0];
  if (first === undefined) return '';
  const { id, shown, passed, failedSeeds, verdict } = first;
  const isOfCourse = failsCourse.includes(id);
  const isOurs = shown.suite === 'course' && !isOfCourse && verdict === 'failed';
  const name = shown.goName === undefined ? id : `${isOurs ? 'our version of ' : ''}${shown.goName}`;
  // The course's verdict has counted its runs.
  const some = passed > 0 && !isOfCourse ? ` (${failedSeeds.length} of ${passed + failedSeeds.length} runs)` : '';
  const more = outcomes.length > 1 ? ` and ${testsText(outcomes.length - 1, 'more ')}` : '';
  return `${name}${failsWithHolds(shown) ? ' with holds' : some}${more}${doubtOf(cause)}; ${costText(outcomes)}`;
}

/** The words after the tests of an error, if one fix may not mend all of them. */
function doubtOf(cause: Cause): string {
  const isDoubtful = cause.severity === 'error' && cause.isJoinedByGuess && cause.outcomes.length > 1;
  return isDoubtful ? ', perhaps for different reasons' : '';
}

function testsText(count: number, kind = ''): string {
  return `${count} ${kind}${count === 1 ? 'test' : 'tests'}`;
}
