import chalk from 'chalk';
import { higherRank, type Paragraph, type Rank } from '../../base/fit-screen.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { FullExplanation } from '../../failures/explain/explain-run.ts';
import { keyRows, wordsOf } from '../../failures/explain/key-rows.ts';
import { decisionIn } from '../../failures/own-code/decision.ts';
import type { Row, Topic } from '../../failures/record/row.ts';
import { nodesOf, whoOf } from '../../failures/record/row.ts';
import { GUESSES_MAX, isSameLine, type Line } from '../../failures/slice/suspect.ts';
import { certaintyWords } from '../../testkit/lab-test/certainty.ts';
import { isFirstBoot, type RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { LastMoment } from '../../testkit/lab-test/root-cause.ts';
import { GUESSED_CAUSE, markedSteps } from '../log/run-log.ts';
import { type NameLine, quoteOf } from './format-code.ts';
import { headsOf } from './time-columns.ts';

const MARKS: Readonly<Record<string, { sign: string; rank: Rank }>> = {
  before: { sign: chalk.green('✓'), rank: 'change' },
  origin: { sign: chalk.yellow('→'), rank: 'line' },
  mistake: { sign: chalk.red.bold('✗'), rank: 'verdict' },
  consequence: { sign: chalk.red('→'), rank: 'change' },
};
const TEXT_CHARS_MAX = 240;
/** At most this many lines of a stack are quoted on one screen. */
const FRAMES_MAX = 3;
/** A line of the history is quoted early if it is among this many of the first suspects. */
const SUSPECTED_MAX = 10;

interface TimedRow extends Omit<Paragraph, 'head'> {
  moment: number;
  /** Undefined for what is no step. */
  event: number | undefined;
  atMs: number;
  who: string;
  mark?: (typeof MARKS)[string] | undefined;
  /** The statement that has made the change. */
  quote?: string | undefined;
  quoteRank?: Rank;
  /** Of a row of the history that has a line: that row. */
  change?: Row | undefined;
  topic?: Topic | undefined;
}

interface EventOptions {
  name: NameLine;
  /** The lines that the screen quotes elsewhere. */
  quoted: readonly Line[];
  isWhole: boolean;
  /** The last moments of the explanation, in the same order, with their lines quoted. */
  moments: readonly LastMoment[];
  /** Without a proved place, the last moments get their rows before any guess. */
  hasPlace: boolean;
  /** False to show only the last moments. */
  hasSteps: boolean;
}

/** The history of the failure's subject, the marked steps, the faults that they need, and the last moments. */
export function eventsOf(
  full: FullExplanation,
  options: EventOptions,
): { title: string; rows: Paragraph[] } & Pick<Paragraph, 'refersTo'> {
  const steps = stepsOf(full, options.name).filter(({ rank }) => options.isWhole || rank !== 'rest');
  const isTold = ({ event, place, topic }: Row) => {
    const marked = steps.find(({ moment, mark }) => mark && moment === event);
    const isQuoted = options.quoted.some((each) => isSameLine(each, place));
    return marked !== undefined && (place === undefined || (isQuoted && topic !== undefined && marked.topic === topic));
  };
  const changes = changesOf(full, full.history?.rows.filter((row) => !isTold(row)) ?? [], options);
  // A step and a change with the same topic are one row.
  const others = changes.filter(({ moment, topic, quote, rank }) => {
    const same = topic && steps.find((each) => each.moment === moment && each.topic === topic);
    if (same) Object.assign(same, { quote, quoteRank: rank });
    return same === undefined;
  });
  const all = withMoments(options.hasSteps ? [...others, ...steps] : [], full, options);
  const heads = headsOf(all);
  const told = full.history?.rows.filter(({ event }) => others.every(({ moment }) => moment !== event)) ?? [];
  const ofHistory: Paragraph[] = [];
  const rows = all.flatMap(({ mark, quote, ...rest }, place): Paragraph[] => {
    const row = { ...rest, head: `${mark?.sign ?? ' '} ${heads[place]}` };
    if (others.includes(all[place]!) || told.some(({ event }) => event === row.moment)) ofHistory.push(row);
    if (quote === undefined) return [row];
    // A change is not shown without its line.
    if (mark === undefined) row.rank = 'rest';
    return [row, { head: '      ', text: quote, paint: 'cyan', rank: rest.quoteRank ?? rest.rank, under: row }];
  });
  const legend = [...new Set(all.flatMap((row) => legendOf(row, full)))].join(', ');
  const titled = (words: string) => `${words}${legend && ` (${legend})`}:`;
  const otherwise = titled(
    full.question && !all.some(({ mark }) => mark) ? 'The last moments' : 'In the order of time',
  );
  if (full.history === undefined || !options.hasSteps) return { title: otherwise, rows };
  const { subject, gist } = full.history;
  const extent = options.isWhole ? (gist ? `, in which ${shownLine(gist)}` : '') : ', in short';
  const title = titled(`The history of ${shownLine(subject, 60)}${extent}`);
  return { title, rows, refersTo: { rows: ofHistory, otherwise } };
}

function legendOf({ mark, moment }: TimedRow, { explanation }: FullExplanation): string | [] {
  const wrong = mark === MARKS.mistake && explanation.keyEvents.find(({ event }) => event === moment);
  return wrong ? `✗ ${certaintyWords('step', wrong)}` : [];
}

/** Adds the last moments to some rows, and sorts them. A row that tells the same gets the moment's rank and lines instead. */
function withMoments(rows: readonly TimedRow[], full: FullExplanation, options: EventOptions): TimedRow[] {
  const { explanation, history } = full;
  const faultTimes = options.moments.flatMap(({ who, atMs }) => (who === '' ? Math.round(atMs) : []));
  // A handout's test has a row for each single fault.
  const isJoined = ({ who, atMs }: TimedRow) => who === '' && faultTimes.includes(Math.round(atMs));
  const all = rows.filter((row) => !(explanation.run.record.original && isJoined(row)));
  for (const [at, each] of options.moments.entries()) {
    const { event, atMs, who, text, lines } = each;
    const rank = rankOfMoment(each, full, options.hasPlace);
    const quotes = lines.map((line) => shownLine(quoteOf(line, options.name)));
    const quote = quotes.slice(0, options.isWhole ? undefined : FRAMES_MAX).join('\n') || undefined;
    const moment = explanation.momentNear(each);
    const { site } = full.lastMoments[at] ?? {};
    const change = history?.rows.findLast((row) => site && row.event === event && row.site === site);
    const told = all.find((row) => row.moment === moment && row.who === who && row.change === change);
    if (told === undefined)
      all.push({ moment, event, atMs, who, text, quote, rank, paint: who ? undefined : 'yellow' });
    else if (rank !== 'detail') {
      if (!told.mark && who !== '') told.text = text;
      told.rank = higherRank(told.rank, rank);
      if (quote && !told.quote) Object.assign(told, { quote, quoteRank: rank });
    }
  }
  return all.sort((a, b) => a.moment - b.moment);
}

/** The last moments get their rows first, unless a place, a wrong step or the waits of a hang say more. */
function rankOfMoment(
  { event, who }: LastMoment,
  { explanation, stall, code }: FullExplanation,
  hasPlace: boolean,
): Rank {
  const { run, isHang, keyEvents } = explanation;
  const wrong = run.step(keyEvents.find(({ role }) => role === 'mistake')?.event);
  // The reply on which a wrong step has acted may be wrong itself.
  if (wrong?.told === 'reply' && event !== undefined && event === run.causeOf(wrong)) return 'proof';
  if (isHang || stall.length > 0) return code ? 'detail' : 'context';
  if (hasPlace && code) return 'detail';
  return wrong || (hasPlace && who !== '') ? 'change' : 'seen';
}

function stepsOf(full: FullExplanation, name: NameLine): TimedRow[] {
  const { explanation, history, question } = full;
  const kinds = new Map(markedSteps(explanation).map(({ moment, kind }) => [moment, kind]));
  // The mistake most often contradicts the last step that was right.
  const lastRight = [...kinds].findLast(([, kind]) => kind === 'before')?.[0];
  return keyRows(explanation).map((row): TimedRow => {
    const { moment, atMs } = row;
    const words = wordsOf(explanation, row);
    const mark = MARKS[kinds.get(moment) ?? ''];
    const at = row.kind === 'step' && row.step.named && full.code && decisionIn(full.code, row.step)?.decided.statement;
    const named = at && row.step.named?.endsWith(`:${at.line}`) ? `  [${name(at)}]` : '';
    const crashes =
      question?.thrown !== undefined &&
      moment === question.event &&
      mark === MARKS.consequence &&
      !explanation.run.record.original;
    const told = {
      moment,
      event: row.kind === 'step' ? moment : undefined,
      atMs,
      who: words.who,
      topic: words.topic,
      text: `${shownLine(words.text, TEXT_CHARS_MAX)}${crashes ? '; the crash follows' : ''}${mark === MARKS.origin ? ` (${GUESSED_CAUSE})` : ''}${named}`,
    };
    if (mark) {
      const paint = mark === MARKS.mistake ? 'red' : undefined;
      return {
        ...told,
        mark,
        paint,
        rank: (named || moment === lastRight) && mark !== MARKS.mistake ? 'proof' : mark.rank,
        rowsMax: 4,
      };
    }
    const isNeeded =
      row.kind === 'fault'
        ? explanation.neededFaults.includes(row)
        : row.step.prints?.some(({ level }) => level === 'note');
    const rank = isNeeded || question === undefined ? 'context' : history && !explanation.followed ? 'rest' : 'detail';
    return { ...told, rank, paint: row.kind === 'fault' ? 'yellow' : undefined };
  });
}

/** Each statement is quoted once: at its last loss, or else at its last change, up to the decisive step if there is one. */
function changesOf(full: FullExplanation, rows: readonly Row[], { name, quoted }: EventOptions): TimedRow[] {
  const { explanation, code, suspects } = full;
  const { run, decisiveEvent } = explanation;
  const server = run.step(decisiveEvent)?.node ?? -1;
  const weightOf = (row: Row) =>
    (row.isLoss ? 4 : 0) + (row.event <= decisiveEvent ? 2 : 0) + Number(nodesOf(row).includes(server));
  const byWeight = rows.toSorted((a, b) => weightOf(a) - weightOf(b));
  return rows.map((row) => {
    const { event, laterNodes = [], place, isLoss } = row;
    const isMain = byWeight.findLast((each) => isSameLine(each.place, place)) === row;
    const isQuoted = isMain && !quoted.some((each) => isSameLine(each, place));
    const position = isQuoted ? suspects.slice(0, SUSPECTED_MAX).findIndex((each) => isSameLine(each, place)) : -1;
    const isNear = nodesOf(row).includes(server) && !isFirstBoot(run.step(event)!);
    const isReply = place === undefined && explanation.followed && run.step(event)?.replies;
    const usual = isReply || (isMain && isNear) ? 'change' : isMain || isNear ? 'context' : 'detail';
    const isTelling = position >= 0 || (isMain && isLoss);
    return {
      moment: event,
      event,
      atMs: run.step(event)?.atMs ?? 0,
      who: whoOf(run, row),
      change: place && row,
      // A row that names further nodes or its place says more than its step's own.
      topic: laterNodes.length === 0 && (place === undefined || isQuoted) ? row.topic : undefined,
      text: `${shownLine(row.text, TEXT_CHARS_MAX)}${showLater(run, laterNodes)}${place && !isQuoted ? `  [${name(place)}]` : ''}`,
      quote: place && isQuoted ? `${name(place)}: ${shownLine(code?.textOf(place) ?? '')}` : undefined,
      rank: position >= 0 && position < GUESSES_MAX ? 'proof' : isTelling ? 'line' : usual,
    };
  });
}

function showLater(run: RecordedRun, later: readonly number[]): string {
  if (later.length === 0) return '';
  return ` (then ${later.length === 1 ? run.name(later[0]!) : `${later.length} more`})`;
}
