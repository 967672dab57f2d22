import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R23: LabBug = {
  id: 'R23',
  name: 'match-not-reset',
  part: 'raft/log',
  bug: 'matchIndex is kept from an earlier time as leader.',
  rule: 'Figure 2, Volatile state on leaders: reinitialised after election',
  scenario: 'raft/log/leader-again',
  expected: ['state machine safety', 'leader completeness', 'commit needs a majority'],
  patches: [
    {
      file: 'raft/roles.ts',
      find: 'server.matchIndex = server.peers.map(() => 0);',
      replace: 'server.matchIndex = server.peers.map((_, peer) => server.matchIndex[peer] ?? 0);',
    },
    {
      file: 'raft/leader.ts',
      find: 'Math.max(server.nextIndex[peer]!, server.matchIndex[peer] + 1)',
      replace: 'Math.max(server.nextIndex[peer]!, index + 1)',
    },
  ],
};
