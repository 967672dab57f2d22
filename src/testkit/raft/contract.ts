import { type Clause, Contract, type Rule } from '../../base/contract.ts';
import { NETWORK } from '../contract/network.ts';

export const RAFT: Contract = new Contract('raft', 'Raft', [NETWORK]);

RAFT.fault('crash', {
  sentence: 'a server crashes, even between saving and sending, and restarts with what it has saved',
  instructions: ['README.md#rules-for-all-labs', 'It can come between saving and sending'],
  paper: 'Raft §2',
});

/** It shows whether a refused request restarts the election timer. Without it, only a slow clock does, which gives a warning. */
export const repeatedVoteRequest: Clause = RAFT.fault('repeated-vote-request', {
  sentence: 'copies of a stale candidate’s RequestVote keep arriving at the only server that can win',
  instructions: ['raft.md#rules', 'Requests and replies may arrive twice, out of order, or several terms late.'],
  weights: { pages: 'allowed' },
});

RAFT.input('commands', {
  sentence: 'a command is any JSON value',
  instructions: ['raft.md#what-to-build', 'a command, any JSON value'],
});

RAFT.input('group-size', {
  sentence: 'a group may have an even number of servers',
  instructions: ['raft.md#rules', 'whose number may be even'],
});

export const electionSafety: Rule = RAFT.rule('election-safety', {
  kind: 'safety',
  sentence: 'at most one leader is elected in a term',
  paper: 'Raft §5.2',
});

export const voteOnce: Rule = RAFT.rule('one-vote-per-term', {
  kind: 'safety',
  sentence: 'a server votes for at most one candidate in a term, even across restarts',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Raft §5.2',
  hint: 'votedFor is not set or not checked; it is cleared although the term stays the same; it is not persisted before the reply (Figure 2, RequestVote)',
});

export const noStaleVote: Rule = RAFT.rule('no-vote-for-a-stale-term', {
  narrows: voteOnce,
  kind: 'safety',
  sentence: 'a server rejects a RequestVote whose term is lower than its own',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Raft, Figure 2, RequestVote',
  hint: 'a RequestVote with a stale term is granted (Figure 2, RequestVote, receiver rule 1)',
});

export const leaderNeedsMajority: Rule = RAFT.rule('leader-needs-a-majority', {
  kind: 'safety',
  sentence: 'a leader needs votes from a majority in its own term',
  instructions: ['raft.md#rules', 'A majority is more than half of all servers'],
  paper: 'Raft §5.2',
  hint: 'the majority is miscalculated, or leaves out unreachable servers; a vote is counted twice, or in a later term; a deposed leader does not step down; a candidate reports that it is the leader (Figure 2, Rules for Servers)',
});

export const leaderElection: Rule = RAFT.rule('leader-election', {
  kind: 'liveness',
  sentence: 'a connected majority elects a leader within about five election timeouts',
  instructions: ['raft.md#limits', 'Electing a leader, including split votes'],
  paper: 'Raft §5.2',
});

export const termMonotonic: Rule = RAFT.rule('term-monotonicity', {
  kind: 'safety',
  sentence: 'a server’s term never decreases, even across restarts',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Raft §5.1',
  hint: 'the term of a stale request or reply is adopted; currentTerm is not persisted before a message carries it (Figure 2, State)',
});

export const higherTermWins: Rule = RAFT.rule('higher-term-wins', {
  name: 'a higher term wins',
  narrows: leaderElection,
  kind: 'liveness',
  sentence: 'every reply carries its sender’s term, and a caller with a lower term adopts it',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Raft, Figure 2, All Servers',
  hint: 'a higher term in a reply to RequestVote or AppendEntries is ignored; a rejection does not carry the receiver’s term (Figure 2, All Servers)',
});

export const termStability: Rule = RAFT.rule('term-stability', {
  kind: 'liveness',
  isMinor: true,
  subjectOf: ['raft/election'],
  sentence: 'without faults, the leader and the term do not change',
  instructions: ['raft.md#rules', 'Without faults, the leader and the term stay the same'],
  paper: 'Raft §5.2',
  hint: 'the heartbeat interval is not well below the election timeout; a heartbeat does not reset the election timer; a leader’s own election timer fires (Figure 2)',
});

/** The course’s page does not say this of a late reply, which then costs an election, and nothing else. */
export const heartbeatsDoNotWait: Rule = RAFT.rule('heartbeats-do-not-wait', {
  kind: 'liveness',
  isMinor: true,
  subjectOf: ['raft/election'],
  sentence: 'a leader sends heartbeats to a follower even while that follower’s reply is late',
  instructions: ['raft.md#rules', 'A slow or dead peer must not delay elections, heartbeats or commits.'],
  weights: { pages: 'warning' },
});

export const onlyLeadersSend: Rule = RAFT.rule('only-leaders-send-entries', {
  kind: 'safety',
  sentence: 'only the leader of a term sends AppendEntries and InstallSnapshot with that term',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Raft, Figure 2',
  hint: 'in Go, a server checks that it is leader, releases the lock, and then fills in the RPC’s arguments from a later term; in TypeScript, a server checks that it is leader, awaits something, and then fills in the RPC’s arguments from a later term',
});

export const startContract: Rule = RAFT.rule('start-result', {
  name: 'start contract',
  kind: 'safety',
  sentence: 'start() returns the index that the command will have, the current term, and whether this server is leader',
  course: 'the course’s tests check what Start returns',
  instructions: ['raft.md#rules', 'Commands have the indices 1, 2, 3 and so on.'],
  hint: 'the index is off by one (the first command has index 1); concurrent calls of start() get the same index; a no-op entry uses up an index',
});

export const agreement: Rule = RAFT.rule('agreement', {
  kind: 'liveness',
  sentence: 'a command given to the leader of a connected majority is committed and applied',
  instructions: ['raft.md#limits', 'Applying a command after faults'],
  paper: 'Raft §5.3',
});

export const commitNeedsMajority: Rule = RAFT.rule('commit-needs-a-majority', {
  kind: 'safety',
  sentence: 'an entry is committed only when a majority of all servers stores it',
  instructions: ['raft.md#rules', 'A majority is more than half of all servers'],
  paper: 'Raft §5.3',
  hint: 'half of a group of even size is taken for a majority; unreachable servers are left out of the count; matchIndex is higher than what the follower has acknowledged (Figure 2, Leaders)',
});

export const leaderCompleteness: Rule = RAFT.rule('leader-completeness', {
  kind: 'safety',
  sentence: 'a committed entry is in the log of every later leader, even after crashes',
  paper: 'Raft §5.4',
});

export const electionRestriction: Rule = RAFT.rule('election-restriction', {
  kind: 'safety',
  sentence: 'a server votes only for a candidate whose log is at least as up-to-date as its own log and snapshot',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Raft §5.4.1',
  hint: 'InstallSnapshot keeps the entries after the snapshot, although the log conflicts with it (Figure 13, receiver rules 6 and 7); the snapshot’s last index and term are not used when the log is empty',
});

export const stateMachineSafety: Rule = RAFT.rule('state-machine-safety', {
  kind: 'safety',
  sentence: 'servers apply the same command at the same index',
  paper: 'Raft §5.4.3',
});

export const applyOrder: Rule = RAFT.rule('apply-order', {
  kind: 'safety',
  sentence: 'a server applies every index once, in order, starting after its snapshot',
  instructions: ['raft.md#rules', 'Apply each index once and in order'],
  paper: 'Raft §5.3',
  hint: 'in Go, several goroutines deliver entries or snapshots at once; in TypeScript, a second loop starts to deliver entries while the first one awaits the service; lastApplied is off by one, or wrong after a snapshot or a restart (Figure 2, All Servers)',
});

export const catchUp: Rule = RAFT.rule('followers-catch-up', {
  kind: 'liveness',
  sentence: 'every connected server applies what its leader has committed, even if no new command arrives',
  instructions: ['raft.md#rules', 'Followers catch up without waiting for a new command.'],
  paper: 'Raft §5.3',
  hint: 'the leader ignores a rejected heartbeat; it sends missing entries only when a new command arrives; the follower applies nothing after a heartbeat or a snapshot, or rejects an AppendEntries whose prevLogIndex falls within its snapshot (Figures 2 and 13)',
});

export const serversKeepUp: Rule = RAFT.rule('servers-keep-up', {
  kind: 'liveness',
  sentence: 'every server delivers what its leader has committed to its service',
  paper: 'Raft §5.3',
});

export const persistBeforeReply: Rule = RAFT.rule('persist-before-reply', {
  kind: 'safety',
  isMinor: true,
  sentence: 'term, vote and entries are on stable storage before a reply depends on them',
  instructions: [
    'raft.md#rules',
    'Persist the term, the vote and the log before sending anything that depends on them.',
  ],
  paper: 'Figure 2, State',
  hint: 'one path through a handler changes currentTerm, votedFor or the log, and replies without persisting (Figure 2, State)',
});

export const durability: Rule = RAFT.rule('durability', {
  kind: 'safety',
  sentence: 'a restarted server still has the term, vote and log that others rely on',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  paper: 'Figure 2, State',
  hint: 'a change of currentTerm, votedFor or the log is not persisted; the state is restored in another order than it was saved, or overwritten afterwards (Figure 2, State)',
});

export const logCompaction: Rule = RAFT.rule('log-compaction', {
  kind: 'performance',
  sentence: 'once the service has a snapshot, the log that it covers is discarded',
  instructions: ['raft.md#steps', 'Trim the log in `snapshot(index, data)`.'],
  paper: 'Raft §7',
  hint: 'snapshot() does not discard the log through the given index; the shorter log is not persisted; followers keep the entries that an installed snapshot covers (Raft §7)',
});

export const snapshotTransfer: Rule = RAFT.rule('snapshot-transfer', {
  kind: 'liveness',
  sentence: 'a follower that needs entries which the leader has discarded catches up from the leader’s snapshot',
  paper: 'Raft §7',
  hint: 'the leader does not send InstallSnapshot when the entry at nextIndex has been discarded; it does not advance nextIndex afterwards; the follower does not deliver the snapshot to its service (Figure 13)',
});

export const messageEconomy: Rule = RAFT.rule('message-economy', {
  kind: 'performance',
  isMinor: true,
  sentence: 'the number and size of RPCs stay within reason',
  instructions: ['raft.md#limits', 'Three servers together may send at most'],
  page: 'Raft lab',
  hint: 'heartbeats are sent much more often than ten times a second; election timeouts are so short that elections repeat; entries are sent again although the follower has them',
});

export const fastBackup: Rule = RAFT.rule('fast-backup', {
  kind: 'performance',
  isMinor: true,
  sentence: 'a leader finds where a follower’s log diverges in a few RPCs, not one per entry',
  instructions: ['raft.md#steps', 'Skip many conflicting entries at once'],
  paper: 'Raft §5.3, end',
  hint: 'nextIndex moves back by one entry per rejection, instead of skipping the conflicting term (Raft §5.3, end; lecture 7); the leader waits for the next heartbeat before each retry',
});

/** A step that seems to break it is only a suspicion, and fails no test. */
export const followsPaper: Rule = RAFT.rule('follows-paper', {
  name: 'Raft’s rules',
  kind: 'safety',
  sentence: 'every step of a server follows Figures 2 and 13 of the Raft paper',
  instructions: ['raft.md#read', 'Every line of Figure 2 is a requirement.'],
  weights: { instructions: 'warning', pages: 'warning' },
});
