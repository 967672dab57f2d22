import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { wrapText } from '../../base/wrap-text.ts';
import { keyRows, turnAt, wordsOf } from '../../failures/explain/key-rows.ts';
import type { Story } from '../../failures/explain/story.ts';
import type { CodeOfRun } from '../../failures/own-code/code-of-run.ts';
import { decisionIn } from '../../failures/own-code/decision.ts';
import { windowColumns } from '../window-columns.ts';
import { hanging, placeOf } from './format-code.ts';
import { formatExcerpt } from './format-excerpt.ts';

const MARKS = { before: chalk.green('✓'), mistake: chalk.red.bold('✗'), consequence: chalk.red('→') };
const TURN = chalk.magenta('●');
const TEXT_CHARS_MAX = 200;
/** Statements below the step that matters most, and below the second one. */
const STATEMENTS_MAX = { besideWaits: [6, 4], otherwise: [9, 6] };

/** The surroundings of a story on the first screen. */
interface Screen {
  /** Lines that stand before the story. */
  above?: readonly string[];
  /** True if the run hangs. Its waits then need a part of the room. */
  hasWaits?: boolean;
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
  { above = [], hasWaits = false, room = Number.POSITIVE_INFINITY }: Screen = {},
): string[] {
  const rows = keyRows(story);
  const widest = Math.max(0, ...rows.map((row) => wordsOf(story, row).who.length));
  const decisive = story.decisiveEvents;
  const blocks = rows.map((row) => {
    const { who, text } = wordsOf(story, row);
    const at = `${showNumber(row.atMs)} ms`.padStart(12);
    const told = shownLine(text, TEXT_CHARS_MAX);
    const indent = ' '.repeat(18 + widest);
    const wrapped = (words: string) => wrapText(indent, words, windowColumns()).slice(indent.length);
    if (row.kind === 'fault') return [`  ${at}  ${' '.repeat(widest)}  ${chalk.yellow(wrapped(told))}`];
    const keyEvent = story.keyEvents[row.keyEvent ?? -1];
    const { role, isHold } = keyEvent ?? {};
    const { followed } = story;
    const place = isHold || followed ? '' : placeOf(code && decisionIn(code, row.step, keyEvent)?.decided.statement);
    const words = wrapped(place === '' ? told : `${told}  [${place}]`);
    const line = `${role === undefined ? ' ' : MARKS[role]} ${at}  ${chalk.bold(who.padEnd(widest))}  `;
    const head = line + (role === 'mistake' ? chalk.red(words) : words);
    if (code === undefined) return [head];
    const most = (hasWaits ? STATEMENTS_MAX.besideWaits : STATEMENTS_MAX.otherwise)[decisive.indexOf(row.moment)] ?? 0;
    return [head, ...formatExcerpt(story, code, row.step, { keyEvent, indent, most })];
  });
  const { length } = story.run.record.steps;
  const roles = new Set(story.keyEvents.map(({ role }) => role));
  const legend = [
    ...(roles.has('before') ? [`${MARKS.before} correct so far`] : []),
    ...(roles.has('mistake') ? [`${MARKS.mistake} the mistake`] : []),
    ...(roles.has('consequence') ? [`${MARKS.consequence} the consequence`] : []),
  ];
  const isDecisive = (place: number) => decisive.includes(rows[place]!.moment);
  const hasMistake = roles.has('mistake');
  const end = blocks.findLastIndex((_, place) => isDecisive(place)) + 1;
  const first = decisive.flatMap((event) => blocks[rows.findIndex(({ moment }) => moment === event)] ?? []);
  const lines =
    end === 0 || heightOf([...above, ...blocks.slice(0, end).flat()]) <= room
      ? [...above, ...blocks.flat()]
      : [
          ...(hasMistake ? [...first, '', ...above] : [...above, ...first, '']),
          chalk.bold('In the order of time:'),
          ...blocks.flatMap((block, place) => (isDecisive(place) ? block.slice(0, 1) : block)),
        ];
  return [...lines, '', chalk.dim([...legend, `(${rows.length} of ${showNumber(length)} events)`].join('   '))];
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
