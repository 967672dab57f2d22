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
  hint: 'check that the server is still leader in the same critical section that fills in the arguments',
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
  statement: 'a connected majority elects a leader within about five election timeouts (Raft §5.2)',
};

export const termMonotonic: Property = {
  name: 'term monotonicity',
  kind: 'safety',
  statement: 'a server’s term never decreases, even across restarts (Raft §5.1)',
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
  hint: 'deliver every committed index once, from a single loop; snapshots go through the same loop, each with the data for its index (Figure 2, All Servers)',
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
  statement: 'a write returns only after an entry committed since its call has been applied (Raft §8)',
  hint: 'start() only appends the operation to the log: wait until Raft delivers that operation (not a different one at its index), apply it, and only then reply; a clerk retries until it gets such a reply; an operation is a duplicate only if the same client, identified by a random id, has had this request number applied',
};

export const replication: Property = {
  name: 'replication',
  kind: 'liveness',
  statement: 'any majority of the servers can serve everything that was acknowledged (Raft §2)',
  hint: 'every server applies every committed entry to its own state; a clerk stores no data, and tries the servers in turn until a leader replies',
};
