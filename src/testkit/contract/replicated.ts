import { Contract, type Rule } from '../../base/contract.ts';
import { RAFT } from '../raft/contract.ts';
import { SERVICES } from './services.ts';

export const REPLICATED: Contract = new Contract('replicated', 'All services on Raft', [SERVICES, RAFT]);

export const commitBeforeReply: Rule = REPLICATED.rule('commit-before-reply', {
  kind: 'safety',
  sentence: 'a write returns only after an entry committed since its call has been applied',
  instructions: ['kvraft.md#rules', 'A write is acknowledged only after it has been committed and applied.'],
  paper: 'Raft §8',
  hint: 'a server replies when start() returns, or when a different entry is applied at that index; two clerks have the same id, so a new request is taken for a duplicate; a clerk gives up and returns',
});

export const replication: Rule = REPLICATED.rule('any-majority-serves', {
  name: 'replication',
  kind: 'liveness',
  sentence: 'any majority of the servers can serve everything that was acknowledged',
  paper: 'Raft §2',
  hint: 'only the leader applies entries to its state; the clerk keeps data itself, or does not try the other servers',
});

export const progress: Rule = REPLICATED.rule('progress', {
  kind: 'liveness',
  sentence: 'operations complete when a majority of the servers can communicate',
  instructions: [
    'README.md#rules-for-all-services',
    'Once the servers that it needs are reachable, its operation must return',
  ],
  page: 'key/value lab',
});

export const noMinorityProgress: Rule = REPLICATED.rule('no-progress-in-minority', {
  name: 'no progress in a minority',
  kind: 'safety',
  sentence: 'servers that cannot reach a majority complete no operation',
  instructions: ['kvraft.md#rules', 'Servers in a minority complete no operation'],
  page: 'key/value lab',
  hint: 'a server replies before Raft has committed the operation; a get does not go through the log; a clerk gives up and returns',
});

/** The course’s page lets a service notice a lost leadership when the next entry is applied. */
export const deposedLeaderAnswers: Rule = REPLICATED.rule('deposed-leader-answers', {
  name: 'deposed leaders answer',
  kind: 'liveness',
  sentence: 'a request does not wait at a deposed leader until some entry is applied',
  course: 'the course’s page demands this only once an entry is applied',
  instructions: ['kvraft.md#rules', 'even if no other client is active'],
  inShortRuns: { pages: 'warning' },
});

export const promptReplication: Rule = REPLICATED.rule('prompt-replication', {
  kind: 'performance',
  isMinor: true,
  sentence: 'an operation does not wait for a heartbeat: a client completes at least three per 100 ms',
  instructions: ['kvraft1.md#limits', 'Average time of one client’s puts, without faults'],
  page: 'key/value lab',
  hint: 'new entries wait for the next heartbeat; the applier or a waiting request polls with a sleep; the clerk sleeps between operations, or forgets which server is leader',
});

export const logIsTrimmed: Rule = REPLICATED.rule('log-is-trimmed', {
  name: 'the log is trimmed',
  kind: 'performance',
  isMinor: true,
  subjectOf: ['kvraft/snapshots', 'kvraft1/snapshots'],
  sentence: 'Raft’s state stays below eight times maxRaftState',
  instructions: ['kvraft.md#limits', 'Raft’s persisted state on each server'],
  page: 'key/value lab',
  hint: 'the service does not compare persister.stateSize() with maxRaftState after each entry, on followers too; Raft’s snapshot() does not discard the entries, or does not persist the shorter log',
});

/** The premise of every test of snapshots, so a waiver of the limit above does not cover it. */
export const snapshotsAreTaken: Rule = REPLICATED.rule('snapshots-are-taken', {
  kind: 'performance',
  sentence: 'a service takes a snapshot when Raft’s state has reached maxRaftState',
  instructions: ['kvraft.md#rules', 'Followers do this too.'],
  page: 'key/value lab',
  hint: 'the service never calls Raft’s snapshot(); Raft does not save the snapshot with the persister, or erases it when it saves its state',
});

export const smallSnapshots: Rule = REPLICATED.rule('small-snapshots', {
  name: 'snapshots are small',
  kind: 'performance',
  isMinor: true,
  sentence: 'a snapshot holds only the store and the duplicate table',
  instructions: ['kvraft.md#limits', 'A snapshot of one short key and value'],
  page: 'key/value lab',
  hint: 'the snapshot keeps something for every request, or the values that gets have returned, although a clerk makes one call at a time',
});

export const snapshotsOnlyWhenAsked: Rule = REPLICATED.rule('snapshots-only-if-asked', {
  name: 'no snapshots unless asked for',
  kind: 'performance',
  isMinor: true,
  sentence: 'with maxRaftState −1 a server takes no snapshots',
  instructions: ['kvraft.md#rules', 'If `env.maxRaftState` is -1, take none.'],
  page: 'key/value lab',
  hint: 'the size of Raft’s state is compared with maxRaftState without checking for −1',
});

export const catchUpBySnapshot: Rule = REPLICATED.rule('catch-up-by-snapshot', {
  name: 'catch-up by snapshot',
  kind: 'liveness',
  sentence: 'a server that lacks entries its leader has trimmed is brought up to date by a snapshot',
  paper: 'Raft §7',
  hint: 'the leader does not send InstallSnapshot when nextIndex is at or before lastIncludedIndex; the service does not replace its whole state with the snapshot',
});
