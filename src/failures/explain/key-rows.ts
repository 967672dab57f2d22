import { FILE_ACTIONS } from '../../testkit/lab-test/actions/jobs.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { describeStep } from '../record/describe-step.ts';
import { faultsText } from '../record/fault-lines.ts';
import type { Row } from '../record/row.ts';
import type { ExplainedEvents, FaultRow, StepRow } from './explained-events.ts';

/** At most this many steps outline a run that has no key event, and this many of the student's own markers are told. */
const ROWS_MAX = 12;

type KeyRow = StepRow | FaultRow;
type Clause = Pick<Row, 'text' | 'topic'>;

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
  const { text: told, action } = keyEvents[keyEvent] ?? {};
  if (told !== undefined) return { text: told, topic: action && FILE_ACTIONS.has(action.kind) ? 'file' : undefined };
  const touch = followed?.touches.find(({ event }) => event === moment);
  if (touch !== undefined) return touch;
  const { text, isApply } = describeStep(run, step);
  return { text, topic: isApply ? 'apply' : undefined };
}
