import type { Action } from '../../lab-test/actions/action.ts';
import type { Step } from '../messages/step.ts';
import type { GroupModel, SeenStep } from './group-model.ts';

/**
 * The rules of Figures 2 and 13 about committing and applying. A log may have entries that the service never sees, so
 * an applied index is a lower bound of the index in the log.
 */

/** Counts acknowledgments when they leave: an entry is committed then, whether or not its leader learns of it. */
export function countReplicas(group: GroupModel, term: number): void {
  const leadership = group.leaderships.get(term);
  if (leadership === undefined) return;
  const sorted = [...leadership.acknowledged.values()].sort((a, b) => b - a);
  const onMajority = sorted[Math.floor(group.size / 2) - 1] ?? 0;
  // An older entry that every server has is safe, too (Raft §5.4.2).
  const index = onMajority > (leadership.base?.index ?? 0) ? onMajority : (sorted[group.size - 2] ?? 0);
  if (index > group.committed.index) group.committed = group.entryAt(term, index);
}

/** A leader calls an index committed. @param action the way in which it does so. */
export function checkCommit(group: GroupModel, step: Step, term: number, index: number, action: Action): void {
  const leadership = group.leaderships.get(term);
  if (leadership?.leader !== step.node || group.size === 1 || !(index > 0)) return;
  const server = group.server(step.node);
  if (index <= server.least.index && index <= group.committed.index) return;
  const entry = group.entryAt(term, index);
  const holders = [...leadership.acknowledged.values()].filter((last) => last >= index).length + 1;
  if (index <= group.committed.index) {
    const countsItself = holders * 2 > group.size && (holders - 1) * 2 <= group.size;
    if (!countsItself || index <= server.least.index || server.heard !== term || entry.term !== term) return;
    if (group.isSaved(server, entry) === false) {
      const what: Action = { kind: 'counting-itself', action, holders, size: group.size };
      group.suspect(step, 'raft.persist-before-reply', what, { indices: [server.least.index + 1, index] });
    }
    server.least = entry;
    server.leastSince = { node: step.node, event: step.event, action: { kind: 'commits-entry', entry } };
    return;
  }
  const indices = [group.committed.index + 1, index] as const;
  const { stale } = leadership;
  if (holders * 2 > group.size) {
    const what: Action = { kind: 'of-earlier-term', action, entryTerm: entry.term, term };
    group.suspect(step, 'raft.leader-completeness/own-term', what, { indices });
  } else if (stale !== undefined && stale.call.lastIndex >= index) {
    const what: Action = { kind: 'counts-stale-acknowledgment', stale: stale.call.term, index, term };
    group.suspect({ ...step, event: stale.event }, 'raft.follows-paper/late-reply', what, { indices });
  } else {
    const what: Action = { kind: 'without-majority', action, holders, size: group.size };
    group.suspect(
      step,
      holders * 2 === group.size ? 'raft.commit-needs-a-majority/more-than-half' : 'raft.commit-needs-a-majority',
      what,
      { indices },
    );
  }
  // Followers are right to believe their leader.
  group.committed = entry;
}

/** A server that does not lead applies an index. */
export function checkFollowerCommit(group: GroupModel, step: Step, index: number): void {
  const server = group.server(step.node);
  const { committed } = group;
  if (index <= committed.index && group.mayHave(server, group.entryAt(committed.term, index))) return;
  const call = group.read(step.arrived);
  const told =
    call?.kind === 'append' && call.leaderCommit >= index && call.lastIndex < index
      ? { rpc: call.name, field: call.names.commit, commit: call.leaderCommit, last: call.lastIndex }
      : undefined;
  const what: Action = { kind: 'applies-uncommitted', index, told };
  group.suspect(step, 'raft.state-machine-safety/follower-commit', what, {
    indices: [index, index + group.leaderships.size],
  });
}

/** A server applies an index that does not follow the one before. */
export function checkApplyOrder(group: GroupModel, step: Step, index: number): void {
  const { node } = step;
  const { applied, snapshot, hasSnapshot, restartedIn } = group.server(node);
  const more = { indices: [index, index], isSure: false } as const;
  if (index !== applied + 1 && snapshot?.call.index === (index > applied ? index - 1 : applied)) {
    const what: Action = {
      kind: 'applies-beside-snapshot',
      index,
      isEarly: index > applied,
      upTo: snapshot.call.index,
    };
    const basis: SeenStep[] = [
      { node, event: snapshot.event, action: { kind: 'gets-snapshot', upTo: snapshot.call.index } },
    ];
    group.suspect(step, 'raft.apply-order/snapshot-in-turn', what, { ...more, basis });
  }
  // The index of the snapshot on the disk is unknown, so any first index may be the right one.
  if (applied === 0 && snapshot === undefined && hasSnapshot && restartedIn > 0 && step.isCut) {
    const basis: SeenStep[] = [{ node, event: restartedIn, action: { kind: 'restarts-from-snapshot' } }];
    const what: Action = { kind: 'applies-after-gap', index };
    group.suspect(step, 'raft.apply-order/snapshot-at-start', what, { ...more, basis });
  }
}
