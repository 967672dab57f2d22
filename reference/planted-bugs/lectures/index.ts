import type { SourcePatch } from '../../../src/runner/submission/source-patch.ts';
import { LAB_BUGS } from '../labs/index.ts';

/** The planted bugs of the labs that questions use. */
const IDS =
  'R01 R02 R05 R06 R07 R08 R09 R11 R13 R16 R19 R21 R22 R26 R29 R37 R38 R40 R41 R55 R57 R58 R59 K01 K02 K03 K04 K09';

function change(file: string, find: string, replace: string): SourcePatch[] {
  return [{ file, find, replace }];
}

function electionTimeout(leastMs: number, mostMs: number): SourcePatch[] {
  return [
    ...change('raft/election-timer.ts', 'MIN_MS = 400', `MIN_MS = ${leastMs}`),
    ...change('raft/election-timer.ts', 'MAX_MS = 800', `MAX_MS = ${mostMs}`),
  ];
}

const MAJORITY = 'count > this.peers.length / 2';

/**
 * The reference Raft without one of its rules, by the name that questions use. The patches quote homework, so they stay out
 * of the installed package, and come with labs-reference.
 */
export const CHANGED_RAFTS: Readonly<Record<string, readonly SourcePatch[]>> = {
  ...Object.fromEntries(
    LAB_BUGS.filter(({ id }) => IDS.split(' ').includes(id)).map(({ id, patches }) => [id, patches]),
  ),
  'minority-suffices': change('raft/server.ts', MAJORITY, 'count >= Math.floor(this.peers.length / 2)'),
  'all-must-agree': change('raft/server.ts', MAJORITY, 'count === this.peers.length'),
  'one-election': change(
    'raft/candidate.ts',
    '  becomeCandidate(server);',
    'becomeCandidate(server); server.electionTimer.stop();',
  ),
  veto: change('raft/candidate.ts', 'reply.term > server.currentTerm', '!reply.voteGranted'),
  'rare-heartbeats': change('raft/leader.ts', 'HEARTBEAT_INTERVAL_MS = 100', 'HEARTBEAT_INTERVAL_MS = 1_000'),
  'short-timeout': electionTimeout(120, 180),
  'long-timeout': electionTimeout(10_000, 20_000),
  'executes-at-once': change('raft/append-entries.ts', 'Math.min(leaderCommit, lastNewIndex)', 'lastNewIndex'),
  'forgets-term': change('raft/server.ts', '= saved.currentTerm;', '= saved.log.at(-1)?.term ?? 0;'),
  'no-replay': change(
    'raft/server.ts',
    'this.lastApplied = saved.lastIncludedIndex;',
    'this.lastApplied = this.log.lastIndex;',
  ),
  'no-install-snapshot': change('raft/leader.ts', 'void installSnapshot(server, peer);', 'return;'),
  'followers-answer': change('kvraft/server.ts', '=> execute(read)', '=> machine.apply(read)'),
  'no-duplicate-table': change('kvraft/kv-store.ts', 'this.sessions.record(write);', ''),
};
