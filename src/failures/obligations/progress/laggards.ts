import { raftCalls } from '../../record/raft-calls.ts';
import { liveGroups, notSending } from '../../waits/group.ts';
import { firstOf, mistake, msBetween, type Obligation, stepsOf } from '../obligation.ts';
import { snapshotTakenIn } from '../raft/raft-variables.ts';

const END = Number.POSITIVE_INFINITY;
/** A leader turns to a follower within this time. */
const PATIENCE_MS = 1_500;

/** A follower that lacks entries which its leader has discarded gets a snapshot. */
export const laggardsGetSnapshot: Obligation = ({ run }) =>
  firstOf(liveGroups(run), ({ present, calls, since, leader: lasting }) => {
    const last = calls.findLast(({ kind }) => kind === 'append');
    if (last === undefined || msBetween(run, since) < PATIENCE_MS || calls.some(({ kind }) => kind === 'snapshot'))
      return undefined;
    const leader = last.from;
    const taken = stepsOf(run, leader).flatMap((step) => snapshotTakenIn(run, step)?.index ?? []);
    const index = Math.max(0, ...taken.slice(-1));
    // A follower that hears nothing starts elections, and rejects the first AppendEntries of each new leader.
    const isUnwritten = lasting === undefined && raftCalls(run).every(({ kind }) => kind !== 'snapshot');
    const has = (node: number) =>
      run.appliedAt(node, END) >= index ||
      raftCalls(run).some(
        (call) =>
          call.kind === 'append' &&
          call.to === node &&
          ((call.sent > since && !isUnwritten) || (call.isAccepted && call.lastIndex >= index)),
      );
    const laggard = present.find((node) => !has(node));
    if (laggard === undefined) return undefined;
    const what = `has discarded its log up to index ${index}, and sends no snapshot to ${run.name(laggard)}, which lacks that entry`;
    const { effect, missing } = notSending(run, { node: leader, since }, 'snapshot');
    return [
      { ...mistake(run, last.sent, what, 'snapshot-for-laggard'), ...(effect && missing && { effect, missing }) },
    ];
  });
