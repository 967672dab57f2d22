import { known } from '../../base/assert.ts';
import { groupBy } from '../../base/group-by.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeStep } from '../record/describe-step.ts';
import { faultLines } from '../record/fault-lines.ts';
import type { RecordedRun } from '../record/recorded-run.ts';
import type { ExplainedEvents, FaultRow, StepRow } from './explained-events.ts';

/** The rows that fit on a screen, together with what failed. */
const ROWS_MAX = 12;

/** A row that stands for so many steps with the same words, of which it is the last. */
export type KeyRow = (StepRow | FaultRow) & { times?: number };

/** The rows of an explanation that matter most, in the order of time: the key events and their faults, what led to them, then the rest. */
export function keyRows(explanation: ExplainedEvents): KeyRow[] {
  const told = explanation.rows().filter((row) => row.kind !== 'fold');
  if (explanation.keyEvents.length === 0) return told.slice(0, ROWS_MAX);
  const rows = new Map([...notedRows(explanation), ...told].map((row) => [row.moment, row]));
  const decisive = explanation.decisiveEvent;
  const byWeight = folded(explanation, [...rows.values()]).sort(
    (a, b) =>
      weightOf(explanation, b) - weightOf(explanation, a) ||
      Math.abs(a.moment - decisive) - Math.abs(b.moment - decisive),
  );
  return byWeight.slice(0, ROWS_MAX).sort((a, b) => a.moment - b.moment);
}

/** Folds the steps that have the same words, unless a key event or a fault lies between them. */
function folded(explanation: ExplainedEvents, rows: readonly KeyRow[]): KeyRow[] {
  let part = 0;
  const alike = groupBy(
    rows.toSorted((a, b) => a.moment - b.moment),
    (row) => {
      if (row.kind === 'fault' || weightOf(explanation, row) === EXHIBIT_WEIGHT) return ++part;
      return `${part} ${row.step.node} ${wordsOf(explanation, row).text}`;
    },
  );
  return [...alike.values()].map((same) =>
    same.length === 1 ? same[0]! : { ...known(same.at(-1), 'row'), times: same.length },
  );
}

/** The steps that the student has marked in the code. */
function notedRows(explanation: ExplainedEvents): (StepRow | FaultRow)[] {
  const noted = explanation.run.record.steps.filter((step) => notesOf(step).length > 0);
  return noted.map(({ event }) => explanation.rowAt(event)).filter((row) => row !== undefined);
}

function notesOf({ prints = [] }: RecordedStep): string[] {
  return prints.flatMap(({ level, text }) => (level === 'note' ? [text] : []));
}

/** The faults just before the event, or at once after a question that the event answered; or else the event itself. */
export function turnAt(explanation: ExplainedEvents, event: number): StepRow | FaultRow | undefined {
  const own = explanation.rowAt(event);
  const between = (from: number, to: number) => explanation.faults.find(({ moment }) => moment > from && moment < to);
  const before = between(event - 1, event);
  if (before !== undefined || own?.kind !== 'step' || !describeStep(explanation.run, own.step).isRoutine)
    return before ?? own;
  const after = between(event, event + 1);
  return after?.atMs === own.atMs ? after : own;
}

const EXHIBIT_WEIGHT = 2;

function weightOf({ neededFaults, followed }: ExplainedEvents, row: StepRow | FaultRow): number {
  if (row.kind === 'fault') return neededFaults.includes(row) ? EXHIBIT_WEIGHT : 0;
  if (row.keyEvent !== undefined || followed?.foci.some(({ event }) => event === row.moment)) return EXHIBIT_WEIGHT;
  return row.step.role?.isLeader ? 0 : 1;
}

/** The words for a row: for a key event those of its checker. */
export function wordsOf({ run, keyEvents, followed }: ExplainedEvents, row: KeyRow): { who: string; text: string } {
  if (row.kind === 'fault') return { who: '', text: faultsText(run, row.faults) };
  const who = run.name(row.step.node);
  const touch = followed?.touches.find(({ event }) => event === row.moment);
  const words = keyEvents[row.keyEvent ?? -1]?.text ?? touch?.text ?? describeStep(run, row.step).text;
  const text = row.times === undefined ? words : `${words} (${row.times} times)`;
  const notes = notesOf(row.step).map((note) => ` “${note}”`);
  return { who, text: `${text.startsWith(`${who} `) ? text.slice(who.length + 1) : text}${notes.join('')}` };
}

const FAULTS_SHOWN = 3;
const FAULT_CHARS = 160;

function faultsText(run: RecordedRun, faults: FaultRow['faults']): string {
  const all = faultLines(faults, (id) => run.name(id));
  const injected = faults.filter(({ isRepair }) => !isRepair);
  // A new fault matters more than the end of an old one.
  const isLong = all.length > FAULTS_SHOWN || all.map(({ text }) => text).join('').length > FAULT_CHARS;
  const lines = isLong && injected.length > 0 ? faultLines(injected, (id) => run.name(id)) : all;
  const shown = lines.slice(0, FAULTS_SHOWN).map(({ text }) => text);
  return [...shown, ...(lines.length > FAULTS_SHOWN ? [`${lines.length - FAULTS_SHOWN} more`] : [])].join('; ');
}
