import type { RecordedRun } from '../../testkit/lab-test/observed-run/recorded-run.ts';
import type { RecordedStep } from '../../testkit/lab-test/observed-run/run-record.ts';
import { stepsOf } from '../obligations/obligation.ts';
import { type RaftCall, raftCalls, raftGroups } from '../record/raft-calls.ts';
import type { Criterion } from '../slice/focus.ts';
import { snapshotTakenIn } from '../trail/raft-variables.ts';
import { eventBeforeEnd, lastEventOf, lastFault, PATIENCE_MS } from './wait.ts';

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

/** Is the last of a leader's calls rejected where its log begins, and none of them a snapshot? */
export function lacksSnapshot(run: RecordedRun, calls: readonly RaftCall[]): boolean {
  const last = calls.findLast(({ isAccepted }) => isAccepted === false);
  if (last === undefined || last.index === 0 || calls.some(({ kind }) => kind === 'snapshot')) return false;
  const covers = (step: RecordedStep) =>
    ((snapshotTakenIn(run, step) ?? step.installs?.at(-1))?.index ?? 0) >= last.index;
  return stepsOf(run, last.from, 0, last.sent).some(covers);
}
