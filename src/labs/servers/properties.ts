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
  hint: 'check that the server still leads in the critical section that fills in the arguments',
};

export const serversKeepUp: Property = {
  name: 'servers keep up',
  kind: 'liveness',
  statement: 'every server applies what its leader has committed, and its service takes it (Raft §5.3)',
};

export const voteOnce: Property = {
  name: 'one vote per term',
  kind: 'safety',
  statement: 'a server votes for at most one candidate in a term, also across restarts (Raft §5.2)',
  hint: 'grant a vote only if votedFor is null or this candidate, and persist currentTerm and votedFor before replying (Figure 2, RequestVote)',
};

export const leaderNeedsMajority: Property = {
  name: 'leader needs a majority',
  kind: 'safety',
  statement: 'a server that cannot reach a majority does not become leader (Raft §5.2)',
  hint: 'a candidate wins with votes from a majority of all servers, not of the reachable ones (Figure 2, Rules for Servers)',
};

export const leaderElection: Property = {
  name: 'leader election',
  kind: 'liveness',
  statement: 'connected servers that are a majority elect a leader within about five election timeouts (Raft §5.2)',
};

export const termMonotonic: Property = {
  name: 'term monotonicity',
  kind: 'safety',
  statement: 'a server never goes back to a term it has left, also across restarts (Raft §5.1)',
  hint: 'currentTerm only increases, and is persisted before any message that carries it (Figure 2, State)',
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
  hint: 'one loop hands over every committed index once; a snapshot takes its turn there, with the data that belongs to its index (Figure 2, All Servers)',
};

export const persistBeforeReply: Property = {
  name: 'persist before reply',
  kind: 'safety',
  statement: 'term, vote and entries are on stable storage before a reply depends on them (Figure 2, State)',
  hint: 'call persist after changing currentTerm, votedFor or log and before returning from the handler (Figure 2, State)',
};

export const commitBeforeReply: Property = {
  name: 'commit before reply',
  kind: 'safety',
  statement:
    'an operation that changes something returns only after an entry that was committed since its call has been applied (Raft §8)',
  hint: 'start() only puts the operation into the log: wait until it comes back from Raft, not another one at its index, apply it, and reply then; a clerk retries until it has such a reply; an operation is a duplicate only if its own client, known by a random id, has had this number applied',
};

export const replication: Property = {
  name: 'replication',
  kind: 'liveness',
  statement: 'any majority of the servers can serve everything that was acknowledged (Raft §2)',
  hint: 'every server applies every committed entry to a state of its own, and a clerk keeps no data, but asks one server after the other until a leader answers',
};
