/**
 * The rules that a single step can break, as a hint or a note states them. They fit both languages. Their suspicions aim the
 * nemesis, so a new rule, or a change of when one is raised, changes the digests.
 *
 * A key is the id of a rule in the manual. If that rule can be broken in ways that need different advice, a slash and the name of the
 * case follow the id.
 */
export const STEP_RULES = {
  'raft.leader-election/grant-vote':
    'votedFor is empty at first and in every new term, and a candidate whose log is as up-to-date as the voter’s gets the vote (Figure 2, RequestVote)',
  'raft.one-vote-per-term':
    'set votedFor on every vote, including a candidate’s vote for itself; deny other candidates while it is set, and clear it only when currentTerm increases (Figure 2, RequestVote)',
  'raft.follows-paper/refuse-old-term':
    'reject a request with a stale term before you look at anything else (Figure 2, receiver rule 1)',
  'raft.higher-term-wins':
    'a server that sees a higher term, in a request or in a reply, adopts it and becomes a follower in the same step (Figure 2, All Servers)',
  'raft.term-monotonicity':
    'currentTerm never decreases: adopt the term of a request or reply only if it is higher (Figure 2, All Servers)',
  'raft.follows-paper/late-reply':
    'ignore replies to RPCs sent in an earlier term: when a reply arrives, compare the request’s term with currentTerm',
  'raft.leader-needs-a-majority':
    'a candidate wins as soon as a majority of all servers has voted for it in this term, without waiting for the other replies: count each server once, including the candidate, and ignore votes from earlier terms (Raft §5.2)',
  'raft.election-restriction':
    'vote only for a candidate whose log is at least as up-to-date as your whole log: the higher last term wins, and if those are equal, the longer log (Raft §5.4.1)',
  'raft.persist-before-reply':
    'persist currentTerm, votedFor and the log after every change, before sending anything, and restore them on restart (Figure 2, State)',
  'raft.state-machine-safety/match-previous':
    'reject an AppendEntries, even a heartbeat, unless your entry at prevLogIndex has term prevLogTerm (Figure 2, AppendEntries, rule 2)',
  'raft.leader-completeness/truncate-on-conflict':
    'truncate the log only at an entry that conflicts with the leader’s: an AppendEntries may be delayed, and you may have acknowledged later entries since (Figure 2, AppendEntries, rule 3)',
  'raft.state-machine-safety/truncate-all':
    'delete a conflicting entry together with all that follow it (Figure 2, AppendEntries, rule 3)',
  'raft.state-machine-safety/follower-commit':
    'a follower’s commitIndex starts at its snapshot, and advances only on an AppendEntries that matches its log, to min(leaderCommit, index of last new entry) (Figure 2, AppendEntries, rule 5)',
  'raft.commit-needs-a-majority':
    'a leader commits an index once more than half of all servers have it (2 of 3, 3 of 4), counting itself; matchIndex is 0 after an election, and prevLogIndex + the number of entries sent once an AppendEntries of this term has succeeded (Figure 2, Leaders)',
  'raft.leader-completeness/own-term':
    'a leader commits by counting replicas only for entries from its current term: older entries are committed indirectly (Raft §5.4.2, Figure 8)',
  'raft.follows-paper/snapshot-term':
    'keep and persist lastIncludedTerm: it is the prevLogTerm of the first entry after the snapshot (Raft §7)',
  'raft.leader-completeness/keep-after-snapshot':
    'if the log contains the snapshot’s last entry, keep the entries after it: they may have been acknowledged (Figure 13, rule 6)',
  'raft.apply-order/snapshot-in-turn':
    'snapshots and entries must reach the service in log order: skip none, deliver both from one loop, and recheck lastApplied before each entry of a batch',
  'raft.apply-order/snapshot-at-start':
    'persist the snapshot and the trimmed log atomically, and start lastApplied at the snapshot after a restart (Raft §7)',
  'services.linearizability/read-through-log':
    'a server that believes it is leader may have been deposed, or may not have applied everything yet: put reads through the log too, and answer them when they are applied',
  'raft.commit-needs-a-majority/more-than-half':
    'commit an index only when more than half of all servers have it, the leader included: in a group of even size, half of them are no majority (Figure 2, Leaders)',
  'services.linearizability/snapshot-of-index':
    'a snapshot holds the state after the entry at its index: encode the state and read the index in one critical section, after that entry has been executed (Raft §7)',
  'raft.state-machine-safety/discard-for-snapshot':
    'keep the entries after a snapshot only if the log has the snapshot’s last entry, with the same term; otherwise discard the whole log (Figure 13, rules 6 and 7)',
  'raft.only-leaders-send-entries':
    'only the leader of a term sends AppendEntries and InstallSnapshot with that term: check the role and read the term in one critical section (Figure 2, Leaders)',
  'raft.election-restriction/true-vote-request':
    'lastLogIndex and lastLogTerm are the index and the term of the last entry in the candidate’s log, or those of its snapshot if no entry follows it (Figure 2, RequestVote)',
  'raft.state-machine-safety/true-append-request':
    'a leader takes prevLogIndex, prevLogTerm and a copy of the entries from its log in one critical section, and a snapshot keeps the term of its last entry (Figures 2 and 13)',
} as const;

export type StepRuleName = keyof typeof STEP_RULES;
