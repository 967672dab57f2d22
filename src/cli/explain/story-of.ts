import { shellWord } from '../../base/shell-word.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { FullExplanation } from '../../failures/explain/explain-run.ts';
import { hintNamesStep } from '../../failures/explain/hint-from-explanation.ts';
import { rootCauseOf } from '../../failures/explain/root-cause-of.ts';
import { SourceFiles } from '../../failures/own-code/source-files.ts';
import type { Wait } from '../../failures/waits/wait.ts';
import { runLog } from '../../report/log/run-log.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { Paragraph } from './fit-screen.ts';
import { summariseEnd } from './format-code.ts';
import { eventsOf, headsOf } from './format-events.ts';
import { type Story, section } from './format-explanation.ts';
import { quotedLines, shortNames } from './quoted-lines.ts';

const PRINTS_MAX = 12;
const WAIT_CHARS_MAX = 400;
const VARIABLE_CHARS_MAX = 60;

export interface StoryOptions {
  /** The folder of the submission. */
  folder: string;
  /** True for everything, instead of one screen. */
  isWhole?: boolean;
  /** The value of `--lines`. */
  lines?: number | undefined;
}

/** @param full undefined for a run that could not be recorded or read. */
export function storyOf(failure: RunFailure | null, full: FullExplanation | undefined, options: StoryOptions): Story {
  const { folder, isWhole = false, lines } = options;
  const rootCause = failure ? rootCauseOf(failure, new SourceFiles(folder), full) : undefined;
  const place = rootCause?.place;
  if (full === undefined) return { isRecorded: false, paragraphs: [], files: [], quoted: { place, guesses: [] } };
  const quoted = { place, ...quotedLines(full, place, lines) };
  const files = isWhole ? [] : Object.keys(full.code?.code.sources ?? {});
  return {
    isRecorded: true,
    hasCode: full.code !== undefined,
    paragraphs: paragraphsOf(full, { quoted, files }, isWhole),
    files,
    quoted,
    hint: full.hint,
    rootCause,
    hintNamesStep: failure !== null && hintNamesStep(full.explanation, full.failure ?? failure),
    closerLook: closerLook(full),
  };
}

function paragraphsOf(
  full: FullExplanation,
  { quoted, files }: Pick<Story, 'quoted' | 'files'>,
  isWhole: boolean,
): Paragraph[] {
  const { explanation, waits, code } = full;
  const { run } = explanation;
  const name = shortNames(files);
  const hasServers = !run.record.original || run.record.nodes.some(({ kind }) => kind !== 'client');
  const { proved, guesses, place } = quoted;
  const isProved = explanation.keyEvents.some(({ role }) => role === 'mistake') || place !== undefined;
  const isMarked = ({ node, text }: Wait) =>
    explanation.keyEvents.some((each) => each.text === `${run.name(node)} ${text}`);
  const waiting = waits
    .filter((each) => isWhole || !isMarked(each))
    .map(
      ({ node, text }, place): Paragraph => ({
        head: '  ',
        text: shownLine(`${run.name(node)} ${text}`, WAIT_CHARS_MAX),
        rank: place > 0 ? 'detail' : isProved ? 'context' : 'proof',
      }),
    );
  const last = code && isWhole && full.failure?.kind === 'liveness' ? summariseEnd(code, run) : [];
  const events = eventsOf(full, { name, quoted: [...guesses, ...(proved ? [proved] : [])], isWhole });
  return [
    ...section(events.title, hasServers ? events.rows : [], events.announces),
    ...section('Still waiting at the end:', waiting),
    ...section(
      'At the end:',
      last.map((text) => ({ head: '', text, rank: 'rest' })),
    ),
    ...section('The last output:', run.record.original ? lastPrints(full) : []),
  ];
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
function closerLook({ code, history, explanation, failure }: FullExplanation): string {
  if (code === undefined) return '--html run.html';
  const { keyEvents, decisiveEvent, run } = explanation;
  const hasStep = failure?.kind === 'performance' || keyEvents.some(({ rule }) => rule !== undefined);
  const { variable, rows = [] } = (hasStep ? undefined : history) ?? {};
  if (variable !== undefined && shownLine(variable, VARIABLE_CHARS_MAX) === variable)
    return `--var ${shellWord(variable)}`;
  const event = rows.findLast(({ isLoss }) => isLoss)?.event ?? decisiveEvent;
  if (event >= (run.record.code?.fullAt ?? Number.POSITIVE_INFINITY)) return '--html run.html';
  return `--at ${run.step(event) ? event : 'end'}`;
}
