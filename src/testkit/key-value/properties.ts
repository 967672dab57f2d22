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
  hint: 'a retry gets a new request number; duplicates are detected when a request arrives, but not when its entry is applied; the duplicate table is missing from the snapshot',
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
  hint: 'a server replies before Raft has committed the operation; a get does not go through the log; a clerk gives up and returns',
};

export const promptReplication: Property = {
  name: 'prompt replication',
  kind: 'performance',
  statement: 'an operation does not wait for a heartbeat: a client completes at least three per 100 ms (key/value lab)',
  hint: 'new entries wait for the next heartbeat; the applier or a waiting request polls with a sleep; the clerk sleeps between operations, or forgets which server is leader',
};

export const logIsTrimmed: Property = {
  name: 'the log is trimmed',
  kind: 'performance',
  statement: 'Raft’s state stays below eight times maxRaftState (key/value lab)',
  hint: 'the service does not compare persister.stateSize() with maxRaftState after each entry, on followers too; Raft’s snapshot() does not discard the entries, or does not persist the shorter log',
};

export const smallSnapshots: Property = {
  name: 'snapshots are small',
  kind: 'performance',
  statement: 'a snapshot holds only the store and the duplicate table (key/value lab)',
  hint: 'the snapshot keeps something for every request, or the values that gets have returned, although a clerk makes one call at a time',
};

export const snapshotsOnlyWhenAsked: Property = {
  name: 'no snapshots unless asked for',
  kind: 'performance',
  statement: 'with maxRaftState −1 a server takes no snapshots (key/value lab)',
  hint: 'the size of Raft’s state is compared with maxRaftState without checking for −1',
};

export const catchUpBySnapshot: Property = {
  name: 'catch-up by snapshot',
  kind: 'liveness',
  statement: 'a server that lacks entries its leader has trimmed is brought up to date by a snapshot (Raft §7)',
  hint: 'the leader does not send InstallSnapshot when nextIndex is at or before lastIncludedIndex; the service does not replace its whole state with the snapshot',
};
