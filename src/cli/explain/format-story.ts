import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { KeyEvent } from '../../failures/diagnose/key-event.ts';
import { keyRows, turnAt, wordsOf } from '../../failures/explain/key-rows.ts';
import type { Story } from '../../failures/explain/story.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { decisionIn } from '../../failures/own-code/decision.ts';
import { windowColumns } from '../window-columns.ts';
import { hanging, placeOf } from './format-code.ts';
import { formatExcerpt } from './format-excerpt.ts';

const MARKS = {
  before: [chalk.green('✓'), 'correct so far'],
  origin: [chalk.yellow('?'), 'a possible cause'],
  mistake: [chalk.red.bold('✗'), 'the mistake'],
  consequence: [chalk.red('→'), 'the consequence'],
} as const;
const TURN = chalk.magenta('●');
const TEXT_CHARS_MAX = 200;
/** Statements below the step that matters most, and below the second one. */
const STATEMENTS_MAX = { besideState: [6, 4], forTwo: [7, 7], forOne: [10] };

/** The surroundings of a story on the first screen. */
interface Screen {
  /** The lines about a crash, or about the waits of a run that hangs. */
  state?: readonly string[];
  /** Do they quote the student's code? */
  hasStatements?: boolean;
  /** Number of the lines that are left for them and the story. */
  room?: number;
}

/**
 * The lines of a story for a terminal: a dozen at most, and the student's statements below the steps that decided. These
 * steps come first if their lines would otherwise not be on the first screen.
 */
export function formatStory(
  story: Story,
  code: CodeOfRun | undefined,
  { state = [], hasStatements = false, room = Number.POSITIVE_INFINITY }: Screen = {},
): string[] {
  const rows = keyRows(story);
  const widest = Math.max(0, ...rows.map((row) => wordsOf(story, row).who.length));
  // Without a cause, a crash or a wait, the step in which the failure showed is the nearest to it.
  const isBare = story.decisiveEvents.length === 0 && state.length === 0;
  const decisive = isBare ? story.keyEvents.slice(-1).map(({ event }) => event) : story.decisiveEvents;
  const shares = STATEMENTS_MAX[state.length > 0 ? 'besideState' : decisive.length > 1 ? 'forTwo' : 'forOne'];
  const blocks = rows.map((row) => {
    const { who, text } = wordsOf(story, row);
    const at = `${showNumber(row.atMs)} ms`.padStart(12);
    const told = shownLine(text, TEXT_CHARS_MAX);
    const indent = ' '.repeat(18 + widest);
    const wrapped = (words: string) => wrapText(indent, words, windowColumns()).slice(indent.length);
    if (row.kind === 'fault') return [`  ${at}  ${' '.repeat(widest)}  ${chalk.yellow(wrapped(told))}`];
    const keyEvent = story.keyEvents[row.keyEvent ?? -1];
    const { role, isHold, isOmission = false } = keyEvent ?? {};
    // An omission has no line, so the waits say more about it than a step that is only near it.
    const isBesidePoint = isOmission && hasStatements;
    const place =
      isHold || isBesidePoint || story.followed
        ? ''
        : placeOf(code && decisionIn(code, row.step, keyEvent)?.decided.statement);
    const words = wrapped(place === '' ? told : `${told}  [${place}]`);
    const line = `${markOf(keyEvent, decisive)} ${at}  ${chalk.bold(who.padEnd(widest))}  `;
    const head = line + (role === 'mistake' ? chalk.red(words) : words);
    if (code === undefined || isBesidePoint) return [head];
    const most = shares[decisive.indexOf(row.moment)] ?? 0;
    return [head, ...formatExcerpt(story, code, row.step, { keyEvent, indent, most })];
  });
  const { length } = story.run.record.steps;
  const marks = new Set(story.keyEvents.map((each) => markOf(each, decisive)));
  const legend = Object.values(MARKS).flatMap(([mark, words]) => (marks.has(mark) ? `${mark} ${words}` : []));
  const isDecisive = (place: number) => decisive.includes(rows[place]!.moment);
  const end = blocks.findLastIndex((_, place) => isDecisive(place)) + 1;
  const [first = [], ...later] = decisive.map(
    (event) => blocks[rows.findIndex(({ moment }) => moment === event)] ?? [],
  );
  const isKnown = story.keyEvents.some(({ role, isCause }) => role === 'mistake' || isCause);
  const waits = state.slice(0, -1);
  const top = isKnown && state.length > 0 ? [first, waits, later.flat()] : [waits, [first, ...later].flat()];
  const lines =
    end === 0 || (state.length === 0 && heightOf(blocks.slice(0, end).flat()) <= room)
      ? [...state, ...blocks.flat()]
      : [
          ...top.flatMap((part) => (part.length === 0 ? [] : [...part, ''])),
          chalk.bold('In the order of time:'),
          ...blocks.flatMap((block, place) => (isDecisive(place) ? block.slice(0, 1) : block)),
        ];
  return [...lines, '', chalk.dim([...legend, `(${rows.length} of ${showNumber(length)} events)`].join('   '))];
}

function markOf(keyEvent: KeyEvent | undefined, decisive: readonly number[]): string {
  if (keyEvent === undefined) return ' ';
  return MARKS[keyEvent.role === 'before' && decisive.includes(keyEvent.event) ? 'origin' : keyEvent.role][0];
}

/** Number of the lines that texts take, each of which may have been wrapped. */
export function heightOf(texts: readonly string[]): number {
  return texts.flatMap((text) => text.split('\n')).length;
}

/**
 * Tells the moment from which on the run fails for certain.
 *
 * @param certainFrom its event; 0: the failure needs no fault; undefined: unknown.
 */
export function formatTurn(story: Story, certainFrom: number | undefined): string[] {
  if (certainFrom === 0) return ['No fault is needed: the run fails on every schedule that was tried.'];
  const turn = certainFrom === undefined ? undefined : turnAt(story, certainFrom);
  if (turn === undefined) return [];
  const { who, text } = wordsOf(story, turn);
  const what = turn.kind === 'fault' ? `The last fault that it needs: ${text}` : `At that moment, ${who} ${text}`;
  return [
    TURN +
      hanging(
        '  ',
        `After ${showNumber(turn.atMs)} ms the failure is unavoidable. ${shownLine(what, TEXT_CHARS_MAX)}.`,
      ).slice(1),
  ];
}
