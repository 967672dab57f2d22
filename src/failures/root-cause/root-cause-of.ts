import type { ErrorPlace } from '../../base/errors.ts';
import { uniqueBy } from '../../base/group-by.ts';
import { shownLine } from '../../base/shown-text.ts';
import { placesIn } from '../../runner/submission/stack-map.ts';
import type { Certainty } from '../../testkit/lab-test/certainty.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { LastMoment } from '../../testkit/lab-test/root-cause.ts';
import { type ProvedPlace, type QuotedLine, quoteLine, type RootCause } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { raceIn, thrownIn } from '../../testkit/lab-test/test-run.ts';
import { raisedAt } from '../../testkit/lab-test/user-scenario.ts';
import { describeWaiting, stuckGoroutines } from '../../testkit/lab-test/waiting-goroutines.ts';
import { excerptsOf } from '../excerpts/excerpts-of.ts';
import type { Known } from '../excerpts/passage.ts';
import type { FullExplanation } from '../explain/explain-run.ts';
import { isOfProfile, type NotedPlace, placesOfStack } from '../explain/place-of-stack.ts';
import { besideStall } from '../explain/stall-of.ts';
import type { Question } from '../obligations/question.ts';
import type { RuleName } from '../obligations/rules.ts';
import type { SourceFiles } from '../own-code/source-files.ts';
import type { Row } from '../record/row.ts';
import { msAt, whoOf } from '../record/row.ts';
import { isInAccessor, isInHelper } from '../slice/frames.ts';
import { withPause } from './with-pause.ts';

const LINES_MAX = 3;
const STACKS_MAX = 4;
const FACT_CHARS_MAX = 400;
const BREAKS: Partial<Record<Question['kind'], RootCause['breaks']>> = { 'wrong-value': 'safety', hang: 'liveness' };

type Stall = NonNullable<RootCause['stall']>;
type Options = Partial<Pick<Known, 'valuesAt' | 'hasAllGuesses'>>;

/**
 * The cause of a failure. Its place comes from a stack trace, or else from the statement that has written a wrong value.
 *
 * @param full absent for a run that has not been repeated.
 */
export function rootCauseOf(
  failure: RunFailure,
  files: SourceFiles,
  full?: FullExplanation,
  options: Options = {},
): RootCause {
  const raised = raisedAt(failure);
  if (raised === undefined) return causeInCode(failure, files, full, options);
  // The run proves only that the check in this line has failed.
  const { excerpts, table } = full?.question ? causeInCode(failure, files, full, options) : {};
  return {
    keys: [keyOf(raised)],
    place: { file: raised.file, line: raised.line, column: raised.column },
    lines: [{ ...raised, certainty: 'proved' }],
    ...(excerpts && { excerpts }),
    ...(table && { table }),
  };
}

function causeInCode(
  failure: RunFailure,
  files: SourceFiles,
  full: FullExplanation | undefined,
  { valuesAt = () => [], hasAllGuesses = false }: Options,
): RootCause {
  const quote = (places: readonly NotedPlace[]) => places.flatMap((place) => quoted(place, files) ?? []);
  const inFolder = (places: readonly NotedPlace[]) =>
    quote(places.map((place) => ({ ...place, file: files.pathOf(place.file) })));
  // Without hints the rule has no words, but it still decides the place and the keys.
  const rule = full?.wrongStep?.rule;
  const { remarks = [] } = failure;
  const remarkedAt = remarks.flatMap(({ stack = '', isWait }) => (isWait ? [] : placesIn(stack).slice(0, 1)));
  const remarked = quote(remarkedAt);
  const frames = placesOfStack(failure);
  const code = full?.code;
  const callers =
    full?.rejectedAt ??
    (code
      ? placesOfStack(
          failure,
          (frame) => isInHelper(code, frame),
          (frame) => isInAccessor(code, frame),
        )
      : frames);
  const own = quote(callers);
  const { stmt } = full?.wrongStep?.execution ?? {};
  const proved = [...own, ...inFolder(stmt ? [{ file: stmt.func.file, line: stmt.line }] : [])];
  const place = placeOf(proved[0]);
  // Beside a place or a broken rule, idle goroutines say nothing unless the test has waited for them.
  const isHang = raisedAt(failure) ? full?.question?.kind === 'hang' : failure.kind === 'liveness';
  const hasWaited = isHang || failure.cause === 'deadlock' || Boolean(full?.stall.length);
  const waits = hasWaited || (place ?? rule) === undefined ? stallFacts(failure, full, { quote, inFolder }) : [];
  const stall = place ? waits.slice(0, 1) : waits;
  // A format without a place for a stall gets its lines, which prove no more than guesses do.
  const seen = stall.flatMap(({ lines }) => lines.map(({ role: _, ...line }) => line));
  const suspects = (full?.suspects ?? []).slice(0, stall.length > 0 ? LINES_MAX : undefined);
  const unproved = [...inFolder(besideStall(suspects, full?.stall)), ...seen];
  const lastMoments = full?.lastMoments.map((row) => wordedMoment(full.explanation.run, row, inFolder)) ?? [];
  const breaks = full?.explanation.run.record.original && full.question && BREAKS[full.question.kind];
  const isEndless = isOfProfile(failure) && failure.cause === undefined;
  const busiest = quote(isEndless ? placesIn(failure.stack).slice(0, 1) : []);
  const guesses = raceIn(failure) === undefined ? [...unproved, ...busiest, ...remarked] : [];
  const all = [
    ...proved.map((each) => having('proved', { ...guesses.find((guess) => keyOf(guess) === keyOf(each)), ...each })),
    ...guesses.map((each) => having('guess', each)),
  ];
  const { steps = [] } = full?.explanation.run.record ?? {};
  const prints = steps.flatMap(({ prints = [], told }) => (told === 'output' ? [] : prints));
  const hasOutput = prints.some(({ level }) => level !== 'panic');
  const cause: RootCause = {
    keys: keysOf(failure, rule, place, quote(frames)[0]),
    ...(full?.hint.mistake && { mistake: full.hint.mistake }),
    ...(full?.isRefuted && { isRefuted: true }),
    ...(place && { place }),
    ...(full?.code && { isExamined: true }),
    lines: uniqueBy(all, keyOf).slice(0, LINES_MAX),
    ...(stall.length > 0 && { stall }),
    ...(lastMoments.length > 0 && { lastMoments }),
    ...(breaks && { breaks }),
    ...(hasOutput && { hasOutput }),
  };
  const found = withPause(cause, remarks, (line) => quoted(line, files));
  const { excerpts, table } = excerptsOf({
    failure,
    cause: found,
    stack: callers,
    files,
    full,
    valuesAt,
    hasAllGuesses,
  });
  return { ...found, ...(excerpts.length > 0 && { excerpts }), ...(table && { table }) };
}

function wordedMoment(run: RecordedRun, row: Row, quote: (places: readonly NotedPlace[]) => QuotedLine[]): LastMoment {
  const { event, atMs, text, place, callers = [] } = row;
  return {
    ...(atMs === undefined && { event }),
    atMs: atMs ?? msAt(run, event),
    who: whoOf(run, row),
    text: shownLine(text, FACT_CHARS_MAX),
    lines: quote(place ? [place, ...callers] : []),
  };
}

/** The call in which a test of the handout hangs, and the recorded waits. Without these, all stacks that are known. */
function stallFacts(
  { remarks = [] }: RunFailure,
  full: FullExplanation | undefined,
  { quote, inFolder }: Record<'quote' | 'inFolder', (places: readonly NotedPlace[]) => QuotedLine[]>,
): Stall {
  const ofStack = (text: string, lines: QuotedLine[]): Stall[number] | [] =>
    lines[0] ? { text, lines: lines.map((line, depth) => ({ ...line, role: depth === 0 ? 'waits' : 'from' })) } : [];
  const dumped = remarks.flatMap(({ isWait, text, stack = '' }) => ofStack(text, isWait ? quote(placesIn(stack)) : []));
  const recorded = (full?.stall ?? []).map(({ text, lines }) => ({
    text: shownLine(text, FACT_CHARS_MAX),
    lines: lines.flatMap((each) => inFolder([each]).map((line) => ({ ...line, role: each.role }))),
  }));
  const stuck = (full ? stuckGoroutines(full.explanation.run.record) : []).flatMap((each) =>
    ofStack(describeWaiting(each), inFolder(full?.linesIn(each.stack) ?? [])),
  );
  const stacks = dumped.length > 0 ? dumped : stuck;
  return recorded.length > 0 ? [...stacks.slice(0, 1), ...recorded] : stacks.slice(0, STACKS_MAX);
}

/** The cause of a build that has failed: the lines of its first errors, with the compiler's words. */
export function buildCauseOf(places: readonly ErrorPlace[], files: SourceFiles): RootCause {
  const lines = places.flatMap(({ text, ...place }) => quoted({ ...place, note: text }, files) ?? []);
  const place = placeOf(lines[0]);
  return {
    keys: lines.slice(0, 1).map(keyOf),
    ...(place && { place }),
    lines: lines.slice(0, LINES_MAX).map((each) => having('proved', each)),
  };
}

/** Failures share a key only if they share a proof. A crash shares its key only with crashes at the same line. */
function keysOf(failure: RunFailure, rule?: RuleName, place?: ProvedPlace, own?: ProvedPlace): string[] {
  const { cause, property } = failure;
  const race = raceIn(failure);
  if (race !== undefined) return [race.cause, ...(race.object ? [`data race on ${race.object}`] : [])];
  if (thrownIn(failure) !== undefined && cause !== 'deadlock') return own ? [`crash at ${keyOf(own)}`] : [];
  if (place === undefined) return rule ? [`rule ${rule}`] : [];
  return [`rule ${rule ?? failure.rule ?? property} at ${keyOf(place)}`, keyOf(place)];
}

function having(certainty: Certainty, line: QuotedLine): QuotedLine {
  return { ...line, certainty };
}

function keyOf({ file, line }: ProvedPlace): string {
  return `line ${file}:${line}`;
}

function placeOf(at: QuotedLine | undefined): ProvedPlace | undefined {
  return at && { file: at.file, line: at.line, column: at.column };
}

function quoted({ file, line, column, note }: NotedPlace, files: SourceFiles): QuotedLine | undefined {
  const source = files.at(file);
  const text = source?.text.split(/\r?\n/)[line - 1];
  if (source === undefined || text === undefined) return undefined;
  return {
    file: files.shownPathOf(source.name),
    ...quoteLine(text, line),
    ...(column && { column }),
    ...(note && { note: shownLine(note) }),
    certainty: 'seen',
  };
}
