import type { Paragraph } from '../../base/fit-screen.ts';
import { shellWord } from '../../base/shell-word.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { FullExplanation } from '../../failures/explain/explain-run.ts';
import type { SeenWait } from '../../failures/explain/stall-of.ts';
import { SourceFiles, type SourceVersion } from '../../failures/own-code/source-files.ts';
import { pendingOf } from '../../failures/record/requests.ts';
import { msAt, sentenceOf } from '../../failures/record/row.ts';
import {
  type CodeOptions,
  leadingLines,
  type ShownCode,
  shownCode,
  subjectsIn,
} from '../../failures/root-cause/shown-code.ts';
import { isSameLine } from '../../failures/slice/suspect.ts';
import { PATIENCE_MS, type Wait } from '../../failures/waits/wait.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { LastMoment, StallFact } from '../../testkit/lab-test/root-cause.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import { runLog } from '../log/run-log.ts';
import { type NameLine, quoteOf, shortNames } from './format-code.ts';
import { eventsOf } from './format-events.ts';
import { type Story, section } from './format-explanation.ts';
import { headsOf } from './time-columns.ts';

const PRINTS_MAX = 12;
const WAIT_CHARS_MAX = 400;
const VARIABLE_CHARS_MAX = 60;
const MAIN_WAITS = 2;
/** On each side of a wait's moment. It covers a heartbeat or a retry. */
const AROUND_MS = 200;

export interface StoryOptions extends SourceVersion, CodeOptions {
  /** True for everything, instead of one screen. */
  isWhole?: boolean;
}

/** @param full undefined for a run that could not be recorded or read. */
export function storyOf(failure: RunFailure | null, full: FullExplanation | undefined, options: StoryOptions): Story {
  const { folder, isWhole = false } = options;
  const sources = new SourceFiles(folder, options.texts);
  const code = failure ? shownCode(failure, sources, full, options) : undefined;
  const files = isWhole ? [] : Object.keys(full?.code?.code.sources ?? {});
  const moments = code?.cause.lastMoments?.map((each) => sources.withNames(each)) ?? [];
  const facts = code?.cause.stall?.map((each) => sources.withNames(each));
  const stall = code && facts && stallRows(isWhole ? facts : otherWaits(facts, code), shortNames(files));
  if (full === undefined) return { isRecorded: false, paragraphs: [], files, code, stall };
  const { besideStep, namesStep } = full.hint;
  const marked = full.explanation.keyEvents.find(({ role }) => role === 'mistake');
  return {
    isRecorded: true,
    hasCode: full.code !== undefined,
    paragraphs: paragraphsOf(full, { code, files, moments }, isWhole),
    files,
    // The table of a key is an extract of its whole history.
    code: code && isWhole && full.store?.history ? { ...code, table: undefined } : code,
    markedStep: marked && sentenceOf(full.explanation.run, marked),
    // The usual causes are guesses, which a step that was found in the run supersedes.
    advice: { hint: besideStep, usualCauses: namesStep ? undefined : failure?.usualCauses },
    stall,
    closerLook: closerLook(full, moments, code?.place !== undefined),
  };
}

function paragraphsOf(
  full: FullExplanation,
  { code: shown, files, moments }: Pick<Story, 'code' | 'files'> & { moments: readonly LastMoment[] },
  isWhole: boolean,
): Paragraph[] {
  const { explanation, waits, stall } = full;
  const { run } = explanation;
  const name = shortNames(files);
  const hasServers = !run.record.original || run.record.nodes.some(({ kind }) => kind !== 'client');
  const { excerpts = [], guesses = [], place, table } = shown ?? {};
  const isProved = explanation.keyEvents.some(({ role }) => role === 'mistake') || place !== undefined;
  const isMarked = ({ node, text }: Wait) =>
    explanation.keyEvents.some((each) => each.node === node && each.text === text);
  const waiting = waits
    .filter((each) => isWhole || !isMarked(each))
    .map(
      ({ node, text }, place): Paragraph => ({
        head: '  ',
        text: shownLine(`${run.name(node)} ${text}`, WAIT_CHARS_MAX),
        rank: place > 0 ? 'detail' : isProved ? 'context' : 'proof',
      }),
    );
  const hasOnlyEnding = explanation.keyEvents.length === 0 && moments.length > 0;
  // A table has the rows that matter, in less room. A wrong step is best seen among the other events.
  const hasTable = table !== undefined && !isWhole && shown?.mistake === undefined;
  const events = eventsOf(hasTable ? { ...full, history: undefined } : full, {
    name,
    quoted: [...guesses, ...leadingLines(excerpts)],
    isWhole,
    moments,
    hasPlace: place !== undefined,
    hasSteps: hasServers && (isWhole || isProved || (stall.length === 0 && !hasOnlyEnding)),
  });
  if (hasTable) for (const row of events.rows) row.rank = row.rank === 'rest' ? 'rest' : 'detail';
  return [
    ...section(events.title, hasTable && table.isStory ? [] : events.rows, events.refersTo),
    ...section('The waits:', stall.length > 0 || shown?.cause.stall || hasTable ? [] : waiting),
    ...section('The last output:', run.record.original ? lastPrints(full) : []),
  ];
}

/** The waits, and the lines of them, that the excerpts have left out. */
function otherWaits(facts: readonly StallFact[], { excerpts, table }: ShownCode): StallFact[] {
  if (table !== undefined) return [];
  const quoted = subjectsIn(excerpts);
  return facts.flatMap((fact) => {
    if (!excerpts.some(({ lead, context }) => [lead, context].includes(fact.text))) return fact;
    const lines = fact.lines.filter((line) => !quoted.some((each) => isSameLine(each, line)));
    return lines.length === 0 ? [] : { ...fact, lines };
  });
}

function stallRows(facts: readonly StallFact[], name: NameLine): Paragraph[] {
  const lastQuoted = facts.findLastIndex(({ lines }) => lines.length > 0);
  // Within a rank, later paragraphs are preferred. The last waits are the least direct, so they get a lower one.
  return facts.flatMap(({ text, lines }, place) => {
    const rank = place < MAIN_WAITS ? 'proof' : place <= lastQuoted ? 'line' : 'value';
    const under: Paragraph = { head: '  ', text: shownLine(text, WAIT_CHARS_MAX), rank, rowsMax: 3 };
    const rows = lines.map(
      ({ role, ...line }): Paragraph => ({
        head: `    ${role.padEnd(8)}`,
        text: shownLine(quoteOf(line, name), WAIT_CHARS_MAX),
        paint: 'cyan',
        rank: role === 'from' ? 'line' : rank,
        rowsMax: line.note ? 2 : 1,
        isWhole: true,
        under,
      }),
    );
    return [under, ...rows];
  });
}

/** The RPCs of a hang: those since a client began to wait, or else those of the server that holds the others up. */
function rpcsAround({ node, event }: SeenWait, run: RecordedRun): string {
  const waiting = pendingOf(run).find(({ call }) => msAt(run, call) < run.record.endMs - PATIENCE_MS);
  if (waiting) return `--rpc --from ${Math.floor(msAt(run, waiting.call))}`;
  const atMs = Math.floor(msAt(run, event));
  const server = shellWord(run.name(node).replace(/^server (?=\d+$)/, ''));
  const toMs = Math.min(atMs + AROUND_MS, Math.ceil(run.record.endMs));
  return `--rpc --server ${server} --from ${Math.max(0, atMs - AROUND_MS)} --to ${toMs}`;
}

/** A hand-out's own test tells in its output how far it has got. */
function lastPrints({ explanation }: FullExplanation): Paragraph[] {
  const prints = runLog(explanation)
    .filter(({ kind }) => kind === 'print')
    .slice(-PRINTS_MAX);
  const heads = headsOf(prints);
  return prints.map(({ text }, place) => ({
    head: `  ${heads[place]}`,
    text: shownLine(text),
    rank: 'detail',
    rowsMax: 1,
  }));
}

/** A wrong or costly step is worth its statements. Otherwise the fault is in some earlier change, most often in a loss. */
function closerLook(
  { code, history, explanation, question, stall, store }: FullExplanation,
  moments: readonly LastMoment[],
  hasPlace: boolean,
): string {
  const { keyEvents, decisiveEvent, run } = explanation;
  const crash = question?.thrown === undefined ? undefined : run.step(question.event);
  const hasStep =
    question?.kind === 'cost' ||
    question?.kind === 'complaint' ||
    keyEvents.some(({ rule, role }) => rule !== undefined && (role === 'mistake' || !crash));
  // A handler most often crashes over what it was sent.
  if (crash?.told === 'rpc' && !hasStep) return `--at ${run.causeOf(crash) ?? crash.event}`;
  const lastEvent = stall.length > 0 ? undefined : moments.at(-1)?.event;
  if (code === undefined) return lastEvent === undefined ? '--html run.html' : `--at ${lastEvent}`;
  if (keyEvents.length === 0 && run.step(lastEvent)?.appliesAfterKill) return `--at ${lastEvent}`;
  const last = stall.slice(0, MAIN_WAITS).findLast(({ lines }) => lines.length > 0);
  if (last !== undefined && !(hasPlace && keyEvents.some(({ rule }) => rule))) return rpcsAround(last, run);
  const isTraced = (event: number) => event < (run.record.code?.fullAt ?? Number.POSITIVE_INFINITY);
  const decisive = run.step(decisiveEvent);
  // A worker or a clerk only acts on the reply that it gets.
  const answered =
    store?.trail.answer?.replied ??
    (decisive?.told === 'reply' && !run.hasRoles ? run.messageOf(decisive)?.replied : undefined);
  if (!hasPlace && answered !== undefined && isTraced(answered)) return `--at ${answered}`;
  const { variable, rows = [] } = (hasStep ? undefined : history) ?? {};
  if (variable !== undefined && shownLine(variable, VARIABLE_CHARS_MAX) === variable)
    return `--var ${shellWord(variable)}`;
  const event = rows.findLast(({ isLoss }) => isLoss)?.event ?? decisiveEvent;
  if (!isTraced(event)) return '--html run.html';
  return `--at ${run.step(event) ? event : 'end'}`;
}
