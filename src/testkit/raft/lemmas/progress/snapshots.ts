import { mistake } from '../../../../failures/obligations/key-event.ts';
import { firstOf, msBetween, type Obligation, stepsOf } from '../../../../failures/obligations/obligation.ts';
import { changeOf } from '../../../../failures/own-code/variable.ts';
import { raftCalls, raftGroups, understands } from '../../../../failures/record/raft-calls.ts';
import { raftVariables, snapshotTakenIn, valueAt } from '../../../../failures/trail/raft-variables.ts';
import { liveGroups, notSending } from '../../../../failures/waits/live-groups.ts';
import type { Action } from '../../../lab-test/actions/action.ts';
import { sizeOf } from '../../../lab-test/observed-run/saved-text.ts';

const END = Number.POSITIVE_INFINITY;
/** A leader turns to a follower within this time. */
const PATIENCE_MS = 1_500;

const SHRINK_CHARS_MIN = 6;

/** A follower that lacks entries which its leader has discarded gets a snapshot. */
export const laggardsGetSnapshot: Obligation = ({ run }) =>
  firstOf(understands(run, 'append') ? liveGroups(run) : [], ({ present, calls, since, leader: lasting }) => {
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
    const laggard = present.find((node) => node !== leader && !has(node));
    if (laggard === undefined) return undefined;
    const what: Action = { kind: 'withholds-snapshot', index, follower: run.name(laggard) };
    const { effect, missing } = notSending(run, { node: leader, since }, 'snapshot');
    return [
      { ...mistake(run, last.sent, what, 'raft.snapshot-transfer'), ...(effect && missing && { effect, missing }) },
    ];
  });

/** The saved state gets smaller after a snapshot, at the latest before the service takes another one. */
export const snapshotTrimsLog: Obligation = ({ run }) =>
  firstOf(raftGroups(run).flat(), (node) => {
    let size = 0;
    let taken: { event: number; index: number }[] = [];
    for (const step of stepsOf(run, node)) {
      const index = snapshotTakenIn(run, step)?.index ?? 0;
      if (index > (taken.at(-1)?.index ?? 0)) taken.push({ event: step.event, index });
      for (const save of step.persists ?? []) {
        // A vote may change the size by a few characters.
        if (sizeOf(save) < size - SHRINK_CHARS_MIN) taken = [];
        size = sizeOf(save);
      }
    }
    const [first, second] = taken;
    if (first === undefined || second === undefined) return undefined;
    const { event, index } = first;
    const { log } = raftVariables(run);
    const [before = 0, after = 0] = [event - 1, event].map((at) => valueAt(run, node, at, log)?.parts?.size);
    const what: Action = { kind: 'keeps-saved-log', index, isTrimmed: after < before };
    const site = after < before ? changeOf(run, event, log)?.[2] : undefined;
    return [
      {
        ...mistake(run, event, what, 'raft.log-compaction'),
        ...(site === undefined ? { method: 'snapshot' } : { site }),
      },
    ];
  });
