import { showNumber } from '../../base/show-number.ts';
import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedMessage, RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import type { LineRole } from '../../testkit/lab-test/root-cause.ts';
import { type KeyEvent, stepsOf } from '../obligations/obligation.ts';
import { snapshotTakenIn } from '../obligations/raft/raft-variables.ts';
import { type RaftCall, raftCalls, raftGroups } from '../record/raft-calls.ts';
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
  /** Present if a correct server never waits like this: the step that shows it, and the rule if one is known. */
  mistake?:
    | Pick<KeyEvent, 'event' | 'rule' | 'effect' | 'field' | 'isUnchecked' | 'isOmission' | 'isBlocked'>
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

export function msAt(run: RecordedRun, event: number): number {
  return event === Number.POSITIVE_INFINITY ? run.record.endMs : (run.record.steps[run.positionAt(event)]?.atMs ?? 0);
}

export function timeOf(run: RecordedRun, event: number): string {
  return `${showNumber(msAt(run, event), 0)} ms`;
}

/** No election timeout is longer. */
export const TIMEOUT_MS_MAX = 3_000;

/** At most this many earlier sends show the statements that make them. */
const LIKE_MAX = 50;

/** A Raft group at the end of a run. */
export interface Group {
  run: RecordedRun;
  servers: readonly number[];
  /** The servers that are up and can reach a majority. */
  present: readonly number[];
  /** The one of them that has led all through the last moments. */
  leader: number | undefined;
  /** Their RPCs since the last fault. */
  calls: readonly RaftCall[];
  /** The event of the last fault. */
  since: number;
}

/** The groups that have had a connected majority for some time before the end of a run, and so should make progress. */
export function liveGroups(run: RecordedRun, forMs: number = PATIENCE_MS): Group[] {
  const [since, recent] = [lastFault(run), eventBeforeEnd(run, forMs)];
  const throughout = (node: number) => [
    run.statusAt(node, recent),
    ...run.changesOf(node).filter(({ at }) => at > recent),
  ];
  const withRole = [...new Set(run.record.steps.flatMap(({ node, role }) => (role === undefined ? [] : node)))];
  const isSilent = run.record.messages.every(({ from }) => run.isClient(from));
  return (isSilent ? [withRole] : raftGroups(run)).flatMap((servers) => {
    const present = servers.filter((node) => throughout(node).every(({ isUp, isCutOff }) => isUp && !isCutOff));
    if (present.length * 2 <= servers.length) return [];
    const calls = raftCalls(run).filter(({ from, sent }) => sent > since && present.includes(from));
    const term = Math.max(...present.map((node) => run.knownRoleAt(node, recent).term));
    const leader = present.find((node) => throughout(node).every(({ role }) => role?.isLeader && role.term >= term));
    return { run, servers, present, leader, calls, since };
  });
}

/** The last index that a server's service has at an event. After a restart, that of its snapshot counts, which it does not apply again. */
export function reachedAt(run: RecordedRun, node: number, event: number): number {
  const applied = run.appliedAt(node, event);
  if (applied > 0) return applied;
  return stepsOf(run, node, 0, event).reduce(
    (last, step) => Math.max(last, snapshotTakenIn(run, step)?.index || 0, step.installs?.at(-1)?.index ?? 0),
    0,
  );
}

/** A server has sent no RPC of some kind since an event. */
export function notSending(
  run: RecordedRun,
  { node, since, until }: { node: number; since: number; until?: number },
  kind: RaftCall['kind'],
): Criterion {
  const others = new Set(raftCalls(run).flatMap((call) => (call.kind === kind ? [] : call.sent)));
  const alone = new Set(raftCalls(run).flatMap(({ sent }) => (others.has(sent) ? [] : sent)));
  return {
    event: lastEventOf(run, node, until),
    effect: 'send',
    missing: { since, like: [...alone].slice(-LIKE_MAX) },
  };
}
