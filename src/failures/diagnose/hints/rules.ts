/** The rules that a run can show to be broken (`story/mistakes`), as a hint states them. They fit both languages. */
export const RULES = {
  // Elections
  'start-election':
    'a follower or candidate starts an election whenever its election timeout elapses without hearing from a leader (Figure 2, Followers and Candidates)',
  'wait-for-timeout':
    'a candidate that has lost waits a full election timeout before it starts another election (Raft §5.2)',
  'random-timeout':
    'draw a new random election timeout for every election, from a range that is much wider than a round trip (Raft §5.2)',
  'reset-timer':
    'reset the election timer only on an RPC from the current leader, when you grant a vote, and when you start an election (Figure 2, Followers)',
  'keep-leader':
    'a leader sends heartbeats well within the election timeout, and each of them resets the election timer of its receiver (Figure 2, Leaders and Followers)',
  'call-in-parallel':
    'send RPCs to all peers in parallel, without waiting for any one of them: an RPC to a disconnected server can take seconds to fail (Raft §5.1)',
  'skip-self': 'a server does not send RPCs to itself: the list of peers includes it, so skip its own index',
  'grant-vote':
    'votedFor is empty at first and in every new term, and a candidate whose log is as up-to-date as the voter’s gets the vote (Figure 2, RequestVote)',
  'one-vote':
    'set votedFor on every vote, including a candidate’s vote for itself; deny other candidates while it is set, and clear it only when currentTerm increases (Figure 2, RequestVote)',
  'refuse-old-term': 'reject a request with a stale term before you look at anything else (Figure 2, receiver rule 1)',
  'step-down':
    'a server that sees a higher term, in a request or in a reply, adopts it and becomes a follower in the same step (Figure 2, All Servers)',
  'reply-term':
    'set the term in every reply, before any early return: that is how the sender learns that its term is stale (Figure 2, Results)',
  'term-grows':
    'currentTerm never decreases: adopt the term of a request or reply only if it is higher (Figure 2, All Servers)',
  'late-reply':
    'ignore replies to RPCs sent in an earlier term: when a reply arrives, compare the request’s term with currentTerm',
  'count-voters':
    'a candidate wins as soon as a majority of all servers has voted for it in this term: count each server once, including the candidate, and ignore votes from earlier terms (Raft §5.2)',
  'up-to-date':
    'vote only for a candidate whose log is at least as up-to-date as your whole log: the higher last term wins, and if those are equal, the longer log (Raft §5.4.1)',
  // Logs
  persist:
    'persist currentTerm, votedFor and the log after every change, before sending anything, and restore them on restart (Figure 2, State)',
  'match-previous':
    'reject an AppendEntries, even a heartbeat, unless your entry at prevLogIndex has term prevLogTerm (Figure 2, AppendEntries, rule 2)',
  'truncate-on-conflict':
    'truncate the log only at an entry that conflicts with the leader’s: an AppendEntries may be delayed, and you may have acknowledged later entries since (Figure 2, AppendEntries, rule 3)',
  'truncate-all': 'delete a conflicting entry together with all that follow it (Figure 2, AppendEntries, rule 3)',
  'follower-commit':
    'a follower’s commitIndex starts at its snapshot, and advances only on an AppendEntries that matches its log, to min(leaderCommit, index of last new entry) (Figure 2, AppendEntries, rule 5)',
  'count-replicas':
    'commit an index once a majority of matchIndex has reached it: reset matchIndex to 0 after an election, and set it to prevLogIndex + the number of entries sent when an AppendEntries of this term succeeds (Figure 2, Leaders)',
  'own-term':
    'a leader commits by counting replicas only for entries from its current term: older entries are committed indirectly (Raft §5.4.2, Figure 8)',
  'go-back':
    'when a follower rejects an AppendEntries (even a heartbeat) because of a log mismatch, move its nextIndex back before the conflict and retry (Figure 2, Leaders)',
  'go-back-fast':
    'have the follower reply with the conflicting term and that term’s first index, so that the leader can skip the whole term (Raft §5.3, end)',
  'send-again':
    'keep sending a follower the entries from its nextIndex until it has them, even if no new command arrives (Figure 2, Leaders)',
  apply:
    'update commitIndex from leaderCommit on every matching AppendEntries, and apply committed entries right away, also after a heartbeat or a snapshot (Figure 2, All Servers)',
  // Snapshots
  'snapshot-term':
    'keep and persist lastIncludedTerm: it is the prevLogTerm of the first entry after the snapshot (Raft §7)',
  'take-snapshot':
    'a follower installs every snapshot that goes beyond its commitIndex, however long its log is, and the leader continues with the entries after it (Figure 13)',
  'keep-after-snapshot':
    'if the log contains the snapshot’s last entry, keep the entries after it: they may have been acknowledged (Figure 13, rule 6)',
  'snapshot-in-turn':
    'snapshots and entries must reach the service in order: deliver both from one loop, and recheck lastApplied before each entry of a batch',
  'snapshot-at-start':
    'persist the snapshot and the trimmed log atomically, and start lastApplied at the snapshot after a restart (Raft §7)',
  'unlock-to-apply':
    'do not hold a lock while you deliver an entry to the service: the service calls snapshot() before it receives the next entry',
  // Services
  'restore-snapshot':
    'a snapshot holds the whole state, including the duplicate table; restore it on restart, and whenever Raft delivers one',
  'stop-waiting':
    'a request must not wait forever: if the term changes, or a snapshot or another entry takes its index, reply that this server is not the leader',
  'next-server': 'a clerk tries the next server when an RPC fails, or when a server replies that it is not the leader',
  'read-through-log':
    'a server that believes it is leader may have been deposed, or may not have applied everything yet: put reads through the log too, and answer them when they are applied',
  'own-entry':
    'reply to a request when its own entry is applied: identify the entry by an id that is unique across servers and restarts',
  'do-op-request':
    'doOp() receives the submitted request, not the Op that wraps it in the log, and submit() returns what doOp() returned',
  'do-every-op':
    'execute every entry that Raft delivers exactly once, on followers too, even if no request is waiting for it',
  'err-maybe':
    'a request that got no reply or ErrWrongLeader may have been executed: if a retry gets ErrVersion, return ErrMaybe',
  'lock-maybe': 'after ErrMaybe, read the key again: you hold the lock if and only if the value is your own unique id',
  'lock-mark': 'each client identifies itself in the lock’s value by its own random id',
  'lock-free': 'acquire a lock with the version at which you saw it free',
  'lock-name': 'locks with different names have different keys',
  'shard-number':
    'for each shard a group remembers the latest configuration number, even after deleting the shard and in its snapshot: it rejects older requests, and executes none twice',
  'assign-every-shard':
    'the bug is in the shard controller: as long as there is a group, every configuration assigns every shard to one',
  'move-in-order':
    'a controller freezes a shard, installs it at its new group, and only then deletes it at the old one',
  'serve-installed':
    'a group serves a shard once it has applied InstallShard, even if the shard is empty or was frozen there before',
  'refuse-frozen':
    'after FreezeShard, a group answers requests for that shard with ErrWrongGroup; check this when their entries are applied',
  // MapReduce
  'rpc-name': 'an RPC is named after the registered type and its exported method, such as Coordinator.GetTask',
  'count-report':
    'a task is finished when its worker reports it: compare what the report contains with what the coordinator checks',
  'read-intermediate':
    'a reduce task reads the files that the map tasks wrote: use the same names on both sides, in the current directory',
  'write-and-rename':
    'write to a temporary file whose name does not begin with mr-out, and rename it when it is complete: workers crash, and two may run the same task',
} as const;

export type RuleName = keyof typeof RULES;
