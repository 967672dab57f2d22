// Finds the statements that a service has run for one entry. Raft may hand it several in a step, and it may take them in a later one.

import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { firstOf } from '../obligations/obligation.ts';
import { hasAllStatements } from '../record/completeness.ts';
import type { Execution, Trace } from '../slice/trace.ts';
import { isOfRaft } from '../source/is-of-raft.ts';
import type { Stmt } from '../source/syntax.ts';
import type { Entry } from '../store/entries.ts';
import { QUEUED_MS_MAX } from '../trail/holdings.ts';
import { mentions, serviceLinesIn } from './service-lines.ts';

/** The fields of the labs' `ApplyMsg`, in both languages. */
const COMMAND = ['command', 'Command'];
const INDEX = ['commandIndex', 'CommandIndex'];
const FIELDS = [...COMMAND, ...INDEX, 'commandValid', 'CommandValid', 'snapshotValid', 'SnapshotValid'];
/** Go's optimizer may leave no trace of the statement that takes the command out. */
const CONTENT = [...COMMAND, ...INDEX];

export function readsMessage(stmt: Stmt): boolean {
  return FIELDS.some((name) => !COMMAND.includes(name) && mentions(stmt, name));
}

/**
 * The statements between an entry's border and the next one; undefined if the run does not show where these are. A border is a
 * statement that reads the message, and that runs exactly once for each message that the server is handed.
 */
export function ranForEntry(trace: Trace, entry: Pick<Entry, 'step' | 'index'>): Execution[] | undefined {
  const steps = stepsAround(trace, entry.step);
  const reads = (names: readonly string[], stmt: Stmt) => names.some((name) => mentions(stmt, name));
  const ran = new Set(steps.filter(({ event }) => event >= entry.step.event).flatMap((step) => trace.stmtsIn(step)));
  const borders = [...ran].filter((stmt) => stmt && !isOfRaft(stmt.func) && reads(FIELDS, stmt)) as Stmt[];
  return firstOf(borders, (stmt) => {
    const border = firstOf([true, false], (withSnapshots) => borderOf(trace, entry, { stmt, steps, withSnapshots }));
    const round = border && roundFrom(trace, border);
    // A function that only puts messages into a queue is followed by the execution of none of them, or of all.
    const readers = round?.map((each) => each.stmt).filter((each) => reads(CONTENT, each)) ?? [];
    return readers.length > 0 && new Set(readers).size === readers.length ? round : undefined;
  });
}

/** A server's steps since it last had nothing in its queue, and until it must have taken the entries of a step. */
function stepsAround(trace: Trace, step: RecordedStep): RecordedStep[] {
  const boot = trace.bootOf(step)?.event ?? 0;
  const all = trace.stepsOf(step.node).filter(({ event, atMs }) => event >= boot && atMs <= step.atMs + QUEUED_MS_MAX);
  const handing = all.filter(({ event, applies, installs }) => event <= step.event && (applies ?? installs));
  const first = handing.findLast(({ atMs }, at) => at === 0 || atMs - handing[at - 1]!.atMs > QUEUED_MS_MAX) ?? step;
  return all.filter(
    (each) => each.event >= first.event && (each.event <= step.event || trace.bootOf(each)?.event === boot),
  );
}

/** Pairs the executions of a statement with the messages, in their order. Undefined if their numbers do not fit. */
function borderOf(
  trace: Trace,
  entry: Pick<Entry, 'step' | 'index'>,
  { stmt, steps, withSnapshots }: { stmt: Stmt; steps: readonly RecordedStep[]; withSnapshots: boolean },
): Execution | undefined {
  const counts = new Map<number | undefined, number>();
  const executionsIn = (step: RecordedStep) => trace.executionsIn(step).filter((each) => each.stmt === stmt);
  const queue: { step: RecordedStep; index: number | undefined }[] = [];
  let border: Execution | undefined;
  let hasWaited = false;
  for (const step of steps) {
    const { applies = [], installs = [] } = step;
    queue.push(...(withSnapshots ? installs : []).map(() => ({ step, index: undefined })));
    queue.push(...applies.map(({ index }) => ({ step, index })));
    if (queue[0] && step.atMs > queue[0].step.atMs + QUEUED_MS_MAX) return undefined;
    const isShown = trace.stmtsIn(step).includes(stmt);
    const count = counts.get(step.ran) ?? (isShown ? executionsIn(step).length : 0);
    counts.set(step.ran, count);
    // The record leaves out the middle of a long step.
    const isCut = isShown && !hasAllStatements(trace.run, step);
    if (isCut && border !== undefined) break;
    if (isCut ? hasWaited || step === entry.step : count > queue.length) return undefined;
    const taken = queue.splice(0, isCut ? queue.length : count);
    const place = taken.findIndex((each) => each.step === entry.step && each.index === entry.index);
    // The record does not have the order of the snapshots and the entries within a step.
    if (place >= 0 && entry.step.installs === undefined) border = executionsIn(step)[place];
    hasWaited ||= queue.length > 0;
    if (border !== undefined && queue.length === 0) return border;
  }
  return hasWaited ? border : undefined;
}

/** What the goroutine of a border runs until it comes there again. In TypeScript, an `await` ends the round. */
function roundFrom(trace: Trace, border: Execution): Execution[] {
  const ownerOf = (execution: Execution) => trace.goroutineAt(execution) ?? trace.turnAt(execution);
  const own = serviceLinesIn(trace, border.step).filter(
    (each) => each.position >= border.position && ownerOf(each) === ownerOf(border),
  );
  const next = own.findIndex((each, at) => at > 0 && each.stmt === border.stmt);
  return next < 0 ? own : own.slice(0, next);
}
