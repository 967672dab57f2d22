import chalk from 'chalk';
import type { Paragraph, Rank, Screen } from '../../base/fit-screen.ts';
import { shownLine } from '../../base/shown-text.ts';
import type { ShownCode } from '../../failures/root-cause/shown-code.ts';
import type { Guess } from '../../failures/slice/suspect.ts';
import type { RunFailure } from '../../testkit/lab-test/test-run.ts';
import type { Hint } from '../../testkit/lab-test/worded.ts';
import { fitCause, headingParagraph } from '../cause-text.ts';
import { type Label, sentenceOf } from '../causes.ts';
import { failureReport } from '../document.ts';
import type { CodeParagraph } from '../excerpt-paragraphs.ts';
import { failureRows, rowParagraphs } from '../failure-rows.ts';
import { codeParagraphs } from '../quoted-code.ts';
import { type NameLine, quoteOf, shortNames } from './format-code.ts';

/** The orders up to which the rows belong to the subjects of the first excerpts. */
const ORDER_MAX = { first: 1, second: 3, third: 5 } as const;
const QUOTE_CHARS_MAX = 400;
/** So many lines of a stack come before the history. */
const FRAMES_MAX = 4;

/** Everything that `labs explain` takes from a recorded run, before it is fitted to a window. It is plain data. */
export interface Story {
  isRecorded: boolean;
  /** True if the record has statements and variables. */
  hasCode?: boolean;
  /** The history, the waits and the last output. */
  paragraphs: readonly Paragraph[];
  /** Lines are named without the folders that these files share. */
  files: readonly string[];
  /** Undefined for a run that passed. */
  code: ShownCode | undefined;
  /** The words of the step that the history marks as the mistake. An excerpt need not repeat them. */
  markedStep?: string | undefined;
  /** Takes the place of the failure's own. It leaves out the wrong step, which has a marked row. */
  advice?: Pick<RunFailure, 'hint' | 'usualCauses'>;
  /** Where the code is, if that takes the place of guesses. */
  stall?: readonly Paragraph[] | undefined;
  /** The options of `labs explain` that are worth trying next. */
  closerLook?: string | undefined;
}

/** The name under which the story for one screen is kept. Its marks have their colours already. */
export function storyTopic(): string {
  return chalk.level > 0 ? 'coloured story' : 'story';
}

/** The outcome of a run, as its explanation tells it. */
export interface Verdict {
  failure: RunFailure | null;
  /** The words for a run that has passed, perhaps with a warning. */
  passes?: string | undefined;
  /** Absent: `error`. */
  label?: Label;
  /** The hints that the course allows. */
  hints?: readonly Hint[];
  /** True in `labs demo`, which names the planted line itself, and whose reader has not seen the test or its rules. */
  isPlanted?: boolean;
}

/** The lines of `labs explain`: the heading and the rows of `labs test`, around the history, the excerpts and further guesses. */
export function formatExplanation(verdict: Verdict, story: Story, screen: Screen): string[] {
  const quotes = quotesOf(verdict.isPlanted ? [] : (story.code?.guesses ?? []), shortNames(story.files));
  const guesses = section('Lines that the failure depends on (a guess):', quotes);
  const stalls = section(
    Number.isFinite(screen.rows) && story.code?.excerpts.length ? 'Other waits:' : 'The waits:',
    story.stall ?? [],
  );
  const code = story.code ? excerptRows(story.code, story.markedStep, screen) : [];
  const body = [...story.paragraphs, ...code, ...stalls, ...guesses];
  const { top, bottom } = verdictOf(verdict, story, screen);
  const blank: Paragraph[] = top.length > 0 && body.length > 0 ? [{ head: '', text: '', rank: 'context' }] : [];
  return fitCause([...top, ...blank, ...body, ...bottom], screen.rows, screen.columns);
}

function excerptRows(code: ShownCode, markedStep: string | undefined, { columns }: Screen): Paragraph[] {
  const excerpts = code.excerpts.map(({ lead, ...each }) => ({
    ...each,
    ...(lead && lead !== markedStep && { lead }),
  }));
  const hasTitle = code.table?.position !== 0;
  const all = codeParagraphs({ ...code, excerpts }, { paint: chalk, columns, titlesAll: true });
  const rows = all.filter(({ text, role }) => text !== '' && !(role === 'table' && code.mistake && !code.cause.stall));
  // A story is cut to fit, so it would take every row from the line that it leads to.
  for (const row of rows)
    if (row.rank !== 'rest') row.rank = row.role === 'table' && code.table?.isStory ? 'proof' : rankOf(row);
  if (!hasTitle) {
    // The table has a title. `labs test` has had room for only the first excerpts, so each one gets its main line here.
    for (const row of rows)
      if (row.rank !== 'rest' && row.role !== 'table') row.rank = row.role ? 'value' : row.isMain ? 'proof' : 'line';
    return rows;
  }
  return section(code.cause.stall ? 'Where the code is:' : 'The code:', rows);
}

/** `labs test` has shown the lines around the subjects, and the later excerpts, so these give way to the history. */
function rankOf({ order = 0, role }: CodeParagraph): Rank {
  if (role === 'table') return order < ORDER_MAX.second ? 'seen' : 'proof';
  if (role === 'around') return 'detail';
  if (role === 'values') return order < ORDER_MAX.first ? 'proof' : order < ORDER_MAX.second ? 'change' : 'context';
  if (order <= ORDER_MAX.second) return order === 0 ? 'seen' : 'proof';
  return order <= ORDER_MAX.third ? 'line' : 'context';
}

export function section(title: string, rows: readonly Paragraph[], refersTo?: Paragraph['refersTo']): Paragraph[] {
  const heading: Paragraph = { head: '', text: title, paint: 'bold', rank: 'rest', refersTo };
  for (const row of rows) if (row.under === undefined || !rows.includes(row.under)) row.under = heading;
  const isSure = rows.some(({ rank }) => rank === 'seen' || rank === 'proof' || rank === 'line');
  return rows.length === 0
    ? []
    : [heading, ...rows, { head: '', text: '', rank: isSure ? 'detail' : 'rest', under: heading }];
}

/** Each guess has its values below it, and is shown only together with the likelier ones. */
function quotesOf(guesses: readonly Guess[], name: NameLine): Paragraph[] {
  let under: Paragraph | undefined;
  return guesses.flatMap((guess, place): Paragraph[] => {
    const [text, values] = [shownLine(quoteOf(guess, name), QUOTE_CHARS_MAX), shownLine(guess.values, QUOTE_CHARS_MAX)];
    under = { head: '  ', text, rank: place < 2 ? 'proof' : 'line', order: ORDER_MAX.third, isWhole: true, under };
    // The outcome of a compound condition says little without the operand that has decided.
    const rank = place === 0 || /&&|\|\|/.test(guess.text) ? 'value' : 'context';
    return values === '' ? [under] : [under, { head: '      ', text: values, paint: 'cyan', rank, rowsMax: 1, under }];
  });
}

/** The rows above and below the story. */
function verdictOf(verdict: Verdict, story: Story, { rows }: Screen): { top: Paragraph[]; bottom: Paragraph[] } {
  const { passes, label = 'error', hints = [], isPlanted } = verdict;
  const passed: Paragraph[] = passes === undefined ? [] : [{ head: '', text: passes, rank: 'verdict' }];
  if (verdict.failure === null) return { top: [], bottom: passed };
  const { cause, place } = story.code ?? {};
  const explained = { ...verdict.failure, ...(cause && { rootCause: cause }) };
  const failure = failureReport(explained, { replay: '', layer: undefined, hintOf: () => [...hints] });
  const sentence = sentenceOf({ failure });
  // The history marks the wrong step.
  const untold = isPlanted ? ['step', 'rule', 'scenario'] : ['step'];
  const facts = failureRows(failure, Number.isFinite(rows) ? 'explained' : 'whole').filter(
    ([name]) => !untold.includes(name),
  );
  const hasOwnLines = story.hasCode && place !== undefined;
  const claimOf = (name: string, at: number): Pick<Paragraph, 'rank'> => {
    if (name === 'where') return { rank: hasOwnLines || at >= FRAMES_MAX ? 'context' : 'seen' };
    return { rank: at === 0 ? 'seen' : 'context' };
  };
  return {
    top: [headingParagraph({ place, label, sentence }, chalk)],
    bottom: [...rowParagraphs(failure, facts, { paint: chalk, said: [sentence], claimOf }), ...passed],
  };
}
