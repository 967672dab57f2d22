import { FILE_ACTIONS } from '../../testkit/lab-test/actions/jobs.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeStep } from '../record/describe-step.ts';
import { faultLines } from '../record/fault-lines.ts';
import type { Topic } from '../trail/history.ts';
import type { ExplainedEvents, FaultRow, StepRow } from './explained-events.ts';

/** At most this many steps outline a run that has no key event, and this many of the student's own markers are told. */
const ROWS_MAX = 12;

type KeyRow = StepRow | FaultRow;
type Clause = { text: string; topic?: Topic | undefined };

/** The steps and faults of an explanation, and the last steps that the student has marked, in the order of time. */
export function keyRows(explanation: ExplainedEvents): KeyRow[] {
  const told = explanation.rows().filter((row) => row.kind !== 'fold');
  if (explanation.keyEvents.length === 0) return told.slice(0, ROWS_MAX);
  const noted = explanation.run.record.steps.filter((step) => notesOf(step).length > 0).slice(-ROWS_MAX);
  const rows = [...noted.flatMap(({ event }) => explanation.rowAt(event) ?? []), ...told];
  return [...new Map(rows.map((row) => [row.moment, row])).values()].sort((a, b) => a.moment - b.moment);
}

function notesOf({ prints = [] }: RecordedStep): string[] {
  return prints.flatMap(({ level, text }) => (level === 'note' ? [text] : []));
}

/** The words for a row: for a key event those of its checker. */
export function wordsOf(explanation: ExplainedEvents, row: KeyRow): Clause & { who: string } {
  const { run } = explanation;
  if (row.kind === 'fault') return { who: '', text: faultsText(run, row.faults) };
  const { text, topic } = clauseOf(explanation, row);
  const notes = notesOf(row.step).map((note) => ` “${note}”`);
  return { who: run.name(row.step.node), text: `${text}${notes.join('')}`, topic };
}

function clauseOf({ run, keyEvents, followed }: ExplainedEvents, { keyEvent = -1, moment, step }: StepRow): Clause {
  const { clause, action } = keyEvents[keyEvent] ?? {};
  if (clause !== undefined)
    return { text: clause, topic: action && FILE_ACTIONS.has(action.kind) ? 'file' : undefined };
  const touch = followed?.touches.find(({ event }) => event === moment);
  if (touch?.text !== undefined) return { text: touch.text, topic: touch.topic };
  const { text, isApply } = describeStep(run, step);
  return { text, topic: isApply ? 'apply' : undefined };
}

const FAULTS_SHOWN = 3;
const FAULT_CHARS = 160;

export function faultsText(run: RecordedRun, faults: FaultRow['faults']): string {
  const all = faultLines(faults, (id) => run.name(id));
  const injected = faults.filter(({ isRepair }) => !isRepair);
  // A new fault matters more than the end of an old one.
  const isLong = all.length > FAULTS_SHOWN || all.map(({ text }) => text).join('').length > FAULT_CHARS;
  const lines = isLong && injected.length > 0 ? faultLines(injected, (id) => run.name(id)) : all;
  const shown = lines.slice(0, FAULTS_SHOWN).map(({ text }) => text);
  return [...shown, ...(lines.length > FAULTS_SHOWN ? [`${lines.length - FAULTS_SHOWN} more`] : [])].join('; ');
}
