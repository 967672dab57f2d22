import { type GroupModel, showTip } from './group-model.ts';
import type { Step } from './step.ts';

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

/** A leader calls an index committed. @param does a clause that says how: `applies index 7`. */
export function checkCommit(group: GroupModel, step: Step, term: number, index: number, does: string): void {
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
      const what = `${does}, and counts itself among the ${holders} of ${group.size} servers that have it, but has not persisted it`;
      group.suspect(step, 'persist', what, { indices: [server.least.index + 1, index] });
    }
    server.least = entry;
    server.leastSince = { node: step.node, event: step.event, what: `commits ${showTip(entry)}` };
    return;
  }
  const indices = [group.committed.index + 1, index] as const;
  const { stale } = leadership;
  if (holders * 2 > group.size) {
    const what = `${does}, an entry from term ${entry.term}, as leader of term ${term}`;
    group.suspect(step, 'own-term', what, { indices });
  } else if (stale !== undefined && stale.call.lastIndex >= index) {
    const what = `counts a stale acknowledgment from term ${stale.call.term} for index ${index} in term ${term}`;
    group.suspect({ ...step, event: stale.event }, 'late-reply', what, { indices });
  } else {
    const what = `${does}, although only ${holders} of ${group.size} servers have acknowledged it`;
    group.suspect(step, holders * 2 === group.size ? 'more-than-half' : 'count-replicas', what, { indices });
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
      ? `: the ${call.name} with ${call.names.commit} ${call.leaderCommit} ends at index ${call.lastIndex}`
      : '';
  const what = `applies index ${index}, although no leader has told it that its entry there is committed${told}`;
  group.suspect(step, 'follower-commit', what, { indices: [index, index + group.leaderships.size] });
}

/** A server applies an index that does not follow the one before. */
export function checkApplyOrder(group: GroupModel, step: Step, index: number): void {
  const { node } = step;
  const { applied, snapshot, hasSnapshot, restartedIn } = group.server(node);
  const more = { indices: [index, index], isSure: false } as const;
  if (index !== applied + 1 && snapshot?.call.index === (index > applied ? index - 1 : applied)) {
    const upTo = `snapshot up to index ${snapshot.call.index}`;
    const what = `applies index ${index} ${index > applied ? 'before' : 'after'} its service has installed the ${upTo}`;
    const basis = [{ node, event: snapshot.event, what: `gets a ${upTo}` }];
    group.suspect(step, 'snapshot-in-turn', what, { ...more, basis });
  }
  // The index of the snapshot on the disk is unknown, so any first index may be the right one.
  if (applied === 0 && snapshot === undefined && hasSnapshot && restartedIn > 0 && step.isCut) {
    const basis = [{ node, event: restartedIn, what: 'restarts from a snapshot' }];
    const what = `applies index ${index} first, which does not follow its snapshot`;
    group.suspect(step, 'snapshot-at-start', what, { ...more, basis });
  }
}
