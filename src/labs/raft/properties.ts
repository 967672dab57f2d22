import type { Property } from '../../testkit/lab-test/failure.ts';

export const agreement: Property = {
  name: 'agreement',
  kind: 'liveness',
  statement: 'a command given to the leader of a connected majority is committed and applied (Raft §5.3)',
};

export const catchUp: Property = {
  name: 'followers catch up',
  kind: 'liveness',
  statement: 'every connected server applies what its leader has committed, even if no new command arrives (Raft §5.3)',
  hint: 'the leader ignores a rejected heartbeat; it sends missing entries only when a new command arrives; the follower applies nothing after a heartbeat or a snapshot (Figures 2 and 13)',
};

export const commitNeedsMajority: Property = {
  name: 'commit needs a majority',
  kind: 'safety',
  statement: 'an entry is committed only when a majority of all servers stores it (Raft §5.3)',
  hint: 'half of a group of even size is taken for a majority; unreachable servers are left out of the count; matchIndex is higher than what the follower has acknowledged (Figure 2, Leaders)',
};

export const leaderCompleteness: Property = {
  name: 'leader completeness',
  kind: 'safety',
  statement: 'a committed entry is in the log of every later leader, even after crashes (Raft §5.4)',
};

export const durability: Property = {
  name: 'durability',
  kind: 'safety',
  statement: 'a restarted server still has the term, vote and log that others rely on (Figure 2, State)',
  hint: 'a change of currentTerm, votedFor or the log is not persisted; the state is restored in another order than it was saved, or overwritten afterwards (Figure 2, State)',
};

export const logCompaction: Property = {
  name: 'log compaction',
  kind: 'performance',
  statement: 'once the service has a snapshot, the log that it covers is discarded (Raft §7)',
  hint: 'snapshot() does not discard the log through the given index; the shorter log is not persisted; followers keep the entries that an installed snapshot covers (Raft §7)',
};

export const snapshotTransfer: Property = {
  name: 'snapshot transfer',
  kind: 'liveness',
  statement:
    'a follower that needs entries which the leader has discarded catches up from the leader’s snapshot (Raft §7)',
  hint: 'the leader does not send InstallSnapshot when the entry at nextIndex has been discarded; it does not advance nextIndex afterwards; the follower does not deliver the snapshot to its service (Figure 13)',
};

export const startContract: Property = {
  name: 'start contract',
  kind: 'safety',
  statement:
    'start() returns the index that the command will have, the current term, and whether this server is leader',
  hint: 'the index is off by one (the first command has index 1); concurrent calls of start() get the same index; a no-op entry uses up an index',
};

export const messageEconomy: Property = {
  name: 'message economy',
  kind: 'performance',
  statement: 'the number and size of RPCs stay within reason (Raft lab)',
  hint: 'heartbeats are sent much more often than ten times a second; election timeouts are so short that elections repeat; entries are sent again although the follower has them',
};

export const fastBackup: Property = {
  name: 'fast backup',
  kind: 'performance',
  statement: 'a leader finds where a follower’s log diverges in a few RPCs, not one per entry (Raft §5.3, end)',
  hint: 'nextIndex moves back by one entry per rejection, instead of skipping the conflicting term (Raft §5.3, end; lecture 7); the leader waits for the next heartbeat before each retry',
};
