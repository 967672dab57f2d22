import chalk from 'chalk';
import { showNumber } from '../../base/show-number.ts';
import { shownLine } from '../../base/shown-text.ts';
import { wrapText } from '../../base/wrap-text.ts';
import type { FullExplanation } from '../../failures/explain/explain-run.ts';
import type { Explanation } from '../../failures/explain/explanation.ts';
import { keyRows, turnAt, wordsOf } from '../../failures/explain/key-rows.ts';
import type { KeyEvent } from '../../failures/obligations/key-event.ts';
import { decisionIn } from '../../failures/own-code/decision.ts';
import { describeDifference } from '../../failures/own-code/variable-history.ts';
import type { RecordedRun } from '../../failures/record/recorded-run.ts';
import { changesOnTrail } from '../../failures/trail/focus.ts';
import { windowColumns } from '../window-columns.ts';
import { hanging, placeOf } from './format-code.ts';

const MARKS = {
  before: [chalk.green('✓'), 'correct so far'],
  origin: [chalk.yellow('?'), 'a possible cause'],
  mistake: [chalk.red.bold('✗'), 'the mistake'],
  consequence: [chalk.red('→'), 'the consequence'],
} as const;
const TURN = chalk.magenta('●');
const TEXT_CHARS_MAX = 200;
/** Changes of the variable that failed, below a step. */
const CHANGES_MAX = 2;
const PRINTS_MAX = 12;

/** The lines of an explanation for a terminal: a dozen steps and faults at most. */
export function formatEvents({
  explanation,
  code,
  suspects,
}: Pick<FullExplanation, 'explanation' | 'code' | 'suspects'>): string[] {
  const rows = keyRows(explanation);
  const widest = Math.max(0, ...rows.map((row) => wordsOf(explanation, row).who.length));
  const decisive = explanation.decisiveEvents;
  const indent = ' '.repeat(18 + widest);
  const wrapped = (words: string) => wrapText(indent, words, windowColumns()).slice(indent.length);
  const lines = rows.flatMap((row) => {
    const { who, text } = wordsOf(explanation, row);
    const at = `${showNumber(row.atMs)} ms`.padStart(12);
    const told = shownLine(text, TEXT_CHARS_MAX);
    if (row.kind === 'fault') return [`  ${at}  ${' '.repeat(widest)}  ${chalk.yellow(wrapped(told))}`];
    const keyEvent = explanation.keyEvents[row.keyEvent ?? -1];
    const suspect = decisive.includes(row.moment) ? suspects.find(({ event }) => event === row.moment) : undefined;
    const isPlaced = code !== undefined && !keyEvent?.isHold && !keyEvent?.isOmission && !explanation.followed;
    const place = isPlaced ? placeOf(suspect ?? decisionIn(code, row.step)?.decided.statement) : '';
    const words = wrapped(place === '' ? told : `${told}  [${place}]`);
    const head = `${markOf(keyEvent, decisive)} ${at}  ${chalk.bold(who.padEnd(widest))}  `;
    const changes = code && explanation.followed ? changesOnTrail(explanation.followed.trail, code, row.step) : [];
    return [
      head + (keyEvent?.role === 'mistake' ? chalk.red(words) : words),
      ...changes.slice(0, CHANGES_MAX).map((change) => {
        const writer = placeOf(code?.statementAt(change.site));
        return chalk.cyan(hanging(`${indent}  `, `${describeDifference(change)}${writer && `  [${writer}]`}`));
      }),
    ];
  });
  const marks = new Set(explanation.keyEvents.map((each) => markOf(each, decisive)));
  const legend = Object.values(MARKS).flatMap(([mark, words]) => (marks.has(mark) ? `${mark} ${words}` : []));
  const count = `(${rows.length} of ${showNumber(explanation.run.record.steps.length)} events)`;
  return [...lines, '', chalk.dim([...legend, count].join('   '))];
}

/** The last lines that a run has printed, each with its time and its server. */
export function formatPrints(run: RecordedRun): string[] {
  const all = run.record.steps
    .flatMap(({ node, atMs, prints = [] }) =>
      prints.map((each) => ({ who: run.isClient(node) ? '' : run.name(node), atMs, ...each })),
    )
    .sort((a, b) => a.atMs - b.atMs);
  const last = all.slice(-PRINTS_MAX);
  const widest = Math.max(...last.map(({ who }) => (who === '' ? 0 : who.length + 2)));
  const lines = last.map(
    ({ atMs, who, text }) =>
      `${`${showNumber(atMs)} ms`.padStart(14)}  ${chalk.bold(who.padEnd(widest))}${shownLine(text, TEXT_CHARS_MAX)}`,
  );
  const heading = all.length > last.length ? 'The last output; `labs replay -v` shows more:' : 'Output:';
  return all.length === 0 ? [] : ['', chalk.bold(heading), ...lines];
}

/** The row of the step that matters most, for the top of the screen. */
export function formatDecisive(explanation: Explanation): string[] {
  const [event] = explanation.decisiveEvents;
  const [row, keyEvent] = [explanation.rowAt(event ?? -1), explanation.keyEvents.find((each) => each.event === event)];
  if (row === undefined || keyEvent === undefined || keyEvent.role === 'consequence') return [];
  const { who, text } = wordsOf(explanation, row);
  const words = `at ${showNumber(row.atMs)} ms, ${who} ${shownLine(text, TEXT_CHARS_MAX)}`;
  return [markOf(keyEvent, explanation.decisiveEvents) + hanging('  ', words).slice(1)];
}

function markOf(keyEvent: KeyEvent | undefined, decisive: readonly number[]): string {
  if (keyEvent === undefined) return ' ';
  return MARKS[keyEvent.role === 'before' && decisive.includes(keyEvent.event) ? 'origin' : keyEvent.role][0];
}

/**
 * Tells the moment from which on the run fails for certain.
 *
 * @param certainFrom its event; 0: the failure needs no fault; undefined: unknown.
 */
export function formatTurn(explanation: Explanation, certainFrom: number | undefined): string[] {
  if (certainFrom === 0) return ['No fault is needed: the run fails on every schedule that was tried.'];
  const turn = certainFrom === undefined ? undefined : turnAt(explanation, certainFrom);
  if (turn === undefined) return [];
  const { who, text } = wordsOf(explanation, turn);
  const what = turn.kind === 'fault' ? `The last fault that it needs: ${text}` : `At that moment, ${who} ${text}`;
  return [
    TURN +
      hanging(
        '  ',
        `After ${showNumber(turn.atMs)} ms the failure is unavoidable. ${shownLine(what, TEXT_CHARS_MAX)}.`,
      ).slice(1),
  ];
}
