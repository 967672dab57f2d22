import type { Examples } from '../example.ts';

const FIRST_ELECTION = 'raft/election/initial-election';
/** The test's own checks see what a further check would otherwise report first. */
const ONLY_COURSE = { checks: 'course' } as const;

export const examples: Examples = {
  'two-leaders': 'R09',
  'no-leader': 'R12',
  'leader-in-term-0': {
    test: FIRST_ELECTION,
    patches: [{ file: 'raft/roles.ts', find: '  server.currentTerm += 1;\n', replace: '' }],
  },
  'leader-in-minority': {
    test: 'raft/election/re-election',
    variation: ONLY_COURSE,
    patches: [
      {
        file: 'raft.ts',
        find: "isLeader: server.role === 'leader'",
        replace: "isLeader: server.role === 'leader' || (server.role === 'candidate' && server.currentTerm > 3)",
      },
    ],
  },
  'leader-of-past-term': 'R43',
  'no-election': 'R67',
  'term-behind': 'R38',
  'term-went-back': 'R03',
  'term-changes': {
    test: FIRST_ELECTION,
    patches: [{ file: 'raft/leader.ts', find: 'HEARTBEAT_INTERVAL_MS = 100', replace: 'HEARTBEAT_INTERVAL_MS = 900' }],
  },
  'no-steady-term': {
    test: 'raft/log/concurrent-starts',
    patches: [
      {
        file: 'raft.ts',
        find: 'lastIndex, term, isLeader',
        replace: 'lastIndex, term: server.log.lastIndex, isLeader',
      },
    ],
  },
  'too-few-votes': 'R40',
  'elected-unheard': { bug: 'R40', variation: ONLY_COURSE },
  'two-votes': 'R01',
  'vote-for-stale-log': 'R71',
  'two-senders': {
    test: FIRST_ELECTION,
    variation: { strategy: { name: 'holds', salt: 0 } },
    patches: [
      {
        file: 'raft/request-vote.ts',
        find: '  server.electionTimer.restart();',
        replace: `const args = { term: server.currentTerm, leaderId: server.me, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
          void server.peers[candidateId]!.call('AppendEntries', args);`,
      },
    ],
  },
  'unsaved-reply': 'R29',
};
