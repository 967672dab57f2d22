import { STEP_RULES } from './step-rules/statements.ts';

/** What a hint says about each rule that the lemmas of Raft can show to be broken. */
export const RAFT_ADVICE = {
  ...STEP_RULES,
  // Elections
  'raft.leader-election/start-election':
    'a follower or candidate starts an election whenever its election timeout elapses without hearing from a leader (Figure 2, Followers and Candidates)',
  'raft.leader-election/restart-timer':
    'a leader that becomes a follower needs a running election timer again (Figure 2, Followers)',
  'raft.leader-election/wait-for-timeout':
    'a candidate that has lost waits a full election timeout before it starts another election (Raft §5.2)',
  'raft.leader-election/random-timeout':
    'wait a new random election timeout before every election, also as a candidate, and draw it from a range that is much wider than a round trip (Raft §5.2)',
  'raft.leader-election/reset-timer':
    'reset the election timer only on an RPC from the current leader, when you grant a vote, and when you start an election (Figure 2, Followers)',
  'raft.term-stability':
    'a leader sends heartbeats well within the election timeout, and each of them resets the election timer of its receiver (Figure 2, Leaders and Followers)',
  'raft.term-stability/stay-leader':
    'only followers and candidates have an election timeout: a leader stays until it sees a higher term (Figure 4)',
  'raft.term-stability/send-heartbeats':
    'a leader sends heartbeats as soon as it is elected, and then at intervals well below the election timeout (Figure 2, Leaders)',
  'raft.leader-election/call-in-parallel':
    'send RPCs to all peers in parallel, without waiting for any one of them: an RPC to a disconnected server can take seconds to fail (Raft §5.1)',
  'raft.leader-election/skip-self':
    'a server does not send RPCs to itself: the list of peers includes it, so skip its own index',
  'raft.higher-term-wins/reply-term':
    'set the term in every reply, before any early return: that is how the sender learns that its term is stale (Figure 2, Results)',
  // Logs
  'raft.commit-needs-a-majority/match-sent':
    'when an AppendEntries succeeds, set matchIndex to its prevLogIndex + the number of entries that it carried, and nextIndex to the index after that: the log may have grown since it was sent (Figure 2, Leaders)',
  'raft.commit-needs-a-majority/match-snapshot':
    'when an InstallSnapshot is answered, set matchIndex to the lastIncludedIndex that it carried, and nextIndex to the index after that (Raft §7)',
  'raft.state-machine-safety/send-commit': 'leaderCommit is the leader’s commitIndex (Figure 2, AppendEntries)',
  'raft.followers-catch-up/go-back':
    'when a follower rejects an AppendEntries (even a heartbeat) because of a log mismatch, move its nextIndex back before the conflict and retry (Figure 2, Leaders)',
  'raft.fast-backup':
    'have the follower reply with the conflicting term and that term’s first index, so that the leader can skip the whole term (Raft §5.3, end)',
  'raft.followers-catch-up/send-again':
    'keep sending a follower the entries from its nextIndex until it has them, even if no new command arrives (Figure 2, Leaders)',
  'raft.followers-catch-up/send-all':
    'an AppendEntries carries all entries from the follower’s nextIndex on (Figure 2, Leaders)',
  'raft.leader-completeness/leader-append-only':
    'a leader never overwrites or deletes entries in its log: they may be committed without its knowledge (Figure 3, Leader Append-Only)',
  'raft.start-result': 'on a leader, start() appends the command, and returns its index, the term and true',
  'raft.followers-catch-up/apply':
    'update commitIndex from leaderCommit on every matching AppendEntries, and apply committed entries right away, also after a heartbeat or a snapshot (Figure 2, All Servers)',
  'raft.servers-keep-up':
    'whenever commitIndex is greater than lastApplied, increment lastApplied and deliver that entry, at once and until none is left (Figure 2, All Servers)',
  'raft.state-machine-safety/append-new':
    'a follower appends the entries that it lacks before it replies with success (Figure 2, AppendEntries, rule 4)',
  'raft.state-machine-safety/keep-index':
    'an entry has the same index on every server, also after a snapshot: entries[i] of an AppendEntries belongs at prevLogIndex + 1 + i (Figure 2, AppendEntries)',
  'raft.durability':
    'a restart restores every persistent variable: save after each change, encode and decode the same variables in the same order, and let nothing overwrite the saved state or the restored values (Figure 2, State)',
  // Snapshots
  'raft.durability/save-snapshot':
    'every save must leave the saved log together with the snapshot that ends where the log begins (Raft §7)',
  'raft.durability/reload-snapshot':
    'a server that saves its snapshot from a variable must read the snapshot back into that variable when it restarts (Raft §7)',
  'raft.state-machine-safety/send-snapshot':
    'the data, the index and the term of a snapshot belong together, in InstallSnapshot and in the message to the service (Figure 13)',
  'raft.log-compaction':
    'snapshot() discards the log through the given index, and persists the shorter log with the snapshot (Raft §7)',
  'raft.state-machine-safety/trim-at-index':
    'a snapshot replaces exactly the entries up to its index: the others keep their indices (Raft §7)',
  'raft.apply-order/skip-old-snapshot':
    'ignore an InstallSnapshot that does not go beyond what the server has applied (Raft §7)',
  'raft.snapshot-transfer':
    'a follower that needs entries which the leader has discarded gets the snapshot: move its nextIndex back, and send InstallSnapshot if that is at or before lastIncludedIndex (Raft §7)',
  'raft.snapshot-transfer/take-snapshot':
    'a follower installs every snapshot that goes beyond its commitIndex, however long its log is, and the leader continues with the entries after it (Figure 13)',
  'all.no-deadlock/unlock-to-apply':
    'snapshot() must not wait until an entry has been delivered: the service calls it before it receives the next entry; in Go, do not hold the lock while you deliver an entry',
} as const;

/** The rules that a step breaks by what it writes. */
export const PROVABLE_IN_RAFT: readonly (keyof typeof RAFT_ADVICE)[] = [
  'raft.term-monotonicity',
  'raft.one-vote-per-term',
  'raft.commit-needs-a-majority/match-sent',
  'raft.commit-needs-a-majority/match-snapshot',
  'raft.commit-needs-a-majority',
  'raft.commit-needs-a-majority/more-than-half',
  'raft.leader-completeness/own-term',
  'raft.state-machine-safety/follower-commit',
  'raft.leader-completeness/truncate-on-conflict',
  'raft.leader-completeness/leader-append-only',
  'raft.state-machine-safety/trim-at-index',
];
