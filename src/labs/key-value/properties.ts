import type { Property } from '../lab-test/failure.ts';

export const linearizability: Property = {
  name: 'linearizability',
  kind: 'safety',
  statement: 'every operation takes effect atomically between its call and its return (Herlihy & Wing 1990; lecture 7)',
};

export const exactlyOnce: Property = {
  name: 'exactly once',
  kind: 'safety',
  statement: 'a put or append takes effect once, however often its request arrives (key/value lab)',
  hint: 'a clerk numbers its operations and reuses the number on a retry; servers keep each client’s last number in a duplicate table, check it when an entry is applied (not only when a request arrives), and include it in the snapshot',
};

export const freshReads: Property = {
  name: 'no stale reads',
  kind: 'safety',
  statement: 'a get sees every write that completed before it was called (lecture 7, linearizability)',
};

export const durableWrites: Property = {
  name: 'acknowledged writes last',
  kind: 'safety',
  statement: 'a put or append that has returned is never lost, whichever servers fail (Raft §8)',
};

export const wholeValues: Property = {
  name: 'whole values',
  kind: 'safety',
  statement: 'a get returns exactly what the preceding puts and appends have written',
};

export const progress: Property = {
  name: 'progress',
  kind: 'liveness',
  statement: 'operations complete when a majority of the servers can communicate (key/value lab)',
};

export const noMinorityProgress: Property = {
  name: 'no progress in a minority',
  kind: 'safety',
  statement: 'servers that cannot reach a majority complete no operation (key/value lab)',
  hint: 'reply only when Raft has committed the operation',
};

export const promptReplication: Property = {
  name: 'prompt replication',
  kind: 'performance',
  statement: 'an operation does not wait for a heartbeat: a client completes at least three per 100 ms (key/value lab)',
  hint: 'start() should send new entries immediately, the leader should announce a commit immediately, and applying an entry should wake its request: do not poll',
};

export const logIsTrimmed: Property = {
  name: 'the log is trimmed',
  kind: 'performance',
  statement: 'Raft’s state stays below eight times maxRaftState (key/value lab)',
  hint: 'after applying an entry compare persister.stateSize() with maxRaftState, and call snapshot() with the index just applied',
};

export const smallSnapshots: Property = {
  name: 'snapshots are small',
  kind: 'performance',
  statement: 'a snapshot holds only the store and the duplicate table (key/value lab)',
  hint: 'one number per client is enough, because a clerk makes one call at a time',
};

export const snapshotsOnlyWhenAsked: Property = {
  name: 'no snapshots unless asked for',
  kind: 'performance',
  statement: 'with maxRaftState −1 a server takes no snapshots (key/value lab)',
  hint: 'do not call snapshot() when maxRaftState is −1',
};

export const catchUpBySnapshot: Property = {
  name: 'catch-up by snapshot',
  kind: 'liveness',
  statement: 'a server that lacks entries its leader has trimmed is brought up to date by a snapshot (Raft §7)',
  hint: 'the leader sends InstallSnapshot when nextIndex is at or before lastIncludedIndex; the service replaces its whole state with the snapshot, including the duplicate table',
};
