import type { Property } from '../lab-test/failure.ts';

export const electionSafety: Property = {
  name: 'election safety',
  kind: 'safety',
  statement: 'at most one leader is elected in a term (Raft §5.2)',
};

export const onlyLeadersSend: Property = {
  name: 'only leaders send entries',
  kind: 'safety',
  statement: 'only the leader of a term sends AppendEntries and InstallSnapshot with that term (Raft, Figure 2)',
  hint: 'a server checks that it is leader, releases the lock, and then fills in the RPC’s arguments from a later term',
};

export const serversKeepUp: Property = {
  name: 'servers keep up',
  kind: 'liveness',
  statement: 'every server delivers what its leader has committed to its service (Raft §5.3)',
};

export const voteOnce: Property = {
  name: 'one vote per term',
  kind: 'safety',
  statement: 'a server votes for at most one candidate in a term, even across restarts (Raft §5.2)',
  hint: 'votedFor is not set or not checked; it is cleared although the term stays the same; it is not persisted before the reply (Figure 2, RequestVote)',
};

export const leaderNeedsMajority: Property = {
  name: 'leader needs a majority',
  kind: 'safety',
  statement: 'a server that cannot reach a majority does not become leader (Raft §5.2)',
  hint: 'the majority is miscalculated, or leaves out unreachable servers; a vote is counted twice, or in a later term; a deposed leader does not step down; a candidate reports that it is the leader (Figure 2, Rules for Servers)',
};

export const leaderElection: Property = {
  name: 'leader election',
  kind: 'liveness',
  statement: 'a connected majority elects a leader within about five election timeouts (Raft §5.2)',
};

export const termMonotonic: Property = {
  name: 'term monotonicity',
  kind: 'safety',
  statement: 'a server’s term never decreases, even across restarts (Raft §5.1)',
  hint: 'the term of a stale request or reply is adopted; currentTerm is not persisted before a message carries it (Figure 2, State)',
};

export const stateMachineSafety: Property = {
  name: 'state machine safety',
  kind: 'safety',
  statement: 'servers apply the same command at the same index (Raft §5.4.3)',
};

export const applyOrder: Property = {
  name: 'apply order',
  kind: 'safety',
  statement: 'a server applies every index once, in order, starting after its snapshot (Raft §5.3)',
  hint: 'several goroutines deliver entries or snapshots at once; lastApplied is off by one, or wrong after a snapshot or a restart (Figure 2, All Servers)',
};

export const persistBeforeReply: Property = {
  name: 'persist before reply',
  kind: 'safety',
  statement: 'term, vote and entries are on stable storage before a reply depends on them (Figure 2, State)',
  hint: 'one path through a handler changes currentTerm, votedFor or the log, and replies without persisting (Figure 2, State)',
};

export const commitBeforeReply: Property = {
  name: 'commit before reply',
  kind: 'safety',
  statement: 'a write returns only after an entry committed since its call has been applied (Raft §8)',
  hint: 'a server replies when start() returns, or when a different entry is applied at that index; two clerks have the same id, so a new request is taken for a duplicate; a clerk gives up and returns',
};

export const replication: Property = {
  name: 'replication',
  kind: 'liveness',
  statement: 'any majority of the servers can serve everything that was acknowledged (Raft §2)',
  hint: 'only the leader applies entries to its state; the clerk keeps data itself, or does not try the other servers',
};

export const termStability: Property = {
  name: 'term stability',
  kind: 'liveness',
  statement: 'without faults, the leader and the term do not change (Raft §5.2)',
  hint: 'the heartbeat interval is not well below the election timeout; a heartbeat does not reset the election timer; a leader’s own election timer fires (Figure 2)',
};

export const submissionsReturn: Property = {
  name: 'submissions return',
  kind: 'liveness',
  statement:
    'submit() returns when its request has been executed, or can no longer commit at this server (replicated state machine lab)',
};
