import type { Action } from '../../testkit/lab-test/actions/action.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { LineRole } from '../../testkit/lab-test/root-cause.ts';
import type { KeyEvent } from '../obligations/key-event.ts';
import type { Criterion } from '../slice/focus.ts';
import type { Line } from '../slice/suspect.ts';

/** The ends of an RPC. An earlier one says more about a wait than a later one. */
export const ENDS = ['unanswered', 'refused', 'retried', 'redirected', 'unheard', 'answered', 'lost'] as const;

/** RPCs of one method that ended in the same way. */
export interface Series {
  end: (typeof ENDS)[number];
  messages: readonly RecordedMessage[];
  /** For a client, the last one that a leader has answered, if there is one. */
  last: RecordedMessage;
}

/** A fact about the end of a run that hangs. */
export interface Wait {
  node: number;
  /** A clause without its subject, which is the node. */
  text: string;
  /** The steps and effects whose statements keep it from ending. */
  criteria: readonly Criterion[];
  /** An RPC that the node repeats or waits for, and one that it answers. */
  sends?: RecordedMessage | undefined;
  answers?: RecordedMessage | undefined;
  /** Is that answer a refusal? */
  isRefusal?: boolean;
  /** Present for a client's call: its step, and how its last RPCs have ended. */
  call?: { step: RecordedStep; series: readonly Series[] };
  /** Does a Raft group wait, and not a service on top of it? */
  isOfRaft?: boolean;
  /** Does it tell where the move of a shard has stopped? */
  isOfMove?: true;
  /** Present if a correct server never waits like this: the step that shows it, and the rule if one is known. */
  mistake?:
    | (Pick<
        KeyEvent,
        'event' | 'rule' | 'site' | 'variable' | 'effect' | 'field' | 'isUnchecked' | 'isOmission' | 'isBlocked'
      > & {
        action: Action;
      })
    | undefined;
}

/** Finds the student's lines in a recorded stack. Their files have their paths in the submission. */
export type LinesIn = (stack?: string) => Line[];

/** A line at which a goroutine was seen. The note is the outcome of a condition, or what the line waits for.
 * `event` is the step in which the line ran. */
export type SeenLine = Line & { role: LineRole; note?: string; event?: number };

/** A correct server acts on what it knows within this time. */
export const PATIENCE_MS = 1_000;

/** The last event that is at least this long before the end of the run; 0: there is none. */
export function eventBeforeEnd({ record: { steps, endMs } }: RecordedRun, ms: number): number {
  return steps.findLast(({ atMs }) => atMs <= endMs - ms)?.event ?? 0;
}

/**
 * The event after which the test has left the servers alone. Faults in the last moments have not caused the wait, and the copy
 * of a request holds up no correct server.
 */
export function lastFault({ record: { faults, endMs } }: RecordedRun): number {
  return faults.findLast(({ kind, atMs }) => kind !== 'duplicate' && atMs <= endMs - PATIENCE_MS)?.event ?? 0;
}

/** The last step of a node, up to an event. */
export function lastEventOf({ record }: RecordedRun, node: number, until: number = Number.POSITIVE_INFINITY): number {
  const end = Math.min(until, (record.code?.fullAt ?? Number.POSITIVE_INFINITY) - 1);
  return record.steps.findLast((step) => step.node === node && step.event <= end)?.event ?? 0;
}

/** Has the test paused a node, or changed the speed of its clock, at some time after an event? */
export function isHeldBack(
  { record }: RecordedRun,
  node: number,
  since: number,
  kinds: readonly string[] = ['clock', 'pause'],
): boolean {
  return kinds.some((kind) => {
    const last = record.faults.findLast((each) => each.kind === kind && each.groups.flat().includes(node));
    return last !== undefined && (!last.isRepair || last.event > since);
  });
}
