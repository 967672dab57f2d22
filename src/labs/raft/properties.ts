import type { Property } from '../lab-test/failure.ts';

export const termStability: Property = {
  name: 'term stability',
  kind: 'liveness',
  statement: 'without faults, the leader and the term do not change (Raft §5.2)',
  hint: 'send heartbeats well within the election timeout, and reset the election timer when one arrives from the current leader (Figure 2, Followers)',
};

export const agreement: Property = {
  name: 'agreement',
  kind: 'liveness',
  statement: 'a command given to the leader of a connected majority is committed and applied (Raft §5.3)',
};

export const catchUp: Property = {
  name: 'followers catch up',
  kind: 'liveness',
  statement: 'every connected server applies what its leader has committed, even if no new command arrives (Raft §5.3)',
  hint: 'when a heartbeat is rejected, the leader sends the missing entries or a snapshot; the follower delivers them to its service without waiting for another commit (Figures 2 and 13)',
};

export const commitNeedsMajority: Property = {
  name: 'commit needs a majority',
  kind: 'safety',
  statement: 'an entry is committed only when a majority of all servers stores it (Raft §5.3)',
  hint: 'advance commitIndex only when matchIndex shows a majority of all servers, including the unreachable ones (Figure 2, Leaders)',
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
  hint: 'persist currentTerm, votedFor and log[] whenever they change, and restore them before the server handles any RPC (Figure 2, State)',
};

export const logCompaction: Property = {
  name: 'log compaction',
  kind: 'performance',
  statement: 'once the service has a snapshot, the log that it covers is discarded (Raft §7)',
  hint: 'snapshot() discards the log through the given index, and persists the shorter state together with the snapshot (Raft §7)',
};

export const snapshotTransfer: Property = {
  name: 'snapshot transfer',
  kind: 'liveness',
  statement:
    'a follower that needs entries which the leader has discarded catches up from the leader’s snapshot (Raft §7)',
  hint: 'when the entry at nextIndex has been discarded, send InstallSnapshot; the follower replaces its log and delivers the snapshot to the service (Figure 13)',
};

export const startContract: Property = {
  name: 'start contract',
  kind: 'safety',
  statement:
    'start() returns the index that the command will have, the current term, and whether this server is leader',
  hint: 'commands get the indices 1, 2, 3 …; concurrent calls of start() must not share one, and an entry without a command must not use one up',
};

export const messageEconomy: Property = {
  name: 'message economy',
  kind: 'performance',
  statement: 'the number and size of RPCs stay within reason (Raft lab)',
  hint: 'send each entry to each follower once, several entries per AppendEntries, and about ten heartbeats a second',
};

export const fastBackup: Property = {
  name: 'fast backup',
  kind: 'performance',
  statement: 'a leader finds where a follower’s log diverges in a few RPCs, not one per entry (Raft §5.3, end)',
  hint: 'have the follower reply with the conflicting term and that term’s first index, so that the leader can skip the whole term (Raft §5.3, end; lecture 7)',
};
