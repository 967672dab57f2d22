import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R44: LabBug = {
  id: 'R44',
  name: 'late-replies-counted',
  part: 'raft/log',
  bug: 'A leader treats a late reply from an earlier term as one from the current term.',
  rule: 'Figure 2, Leaders: nextIndex and matchIndex belong to the present leadership; lecture 7: drop replies of old terms',
  scenario: 'raft/log/late-confirmations',
  expected: ['commit needs a majority', 'state machine safety', 'leader completeness'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: "return server.role === 'leader' && server.currentTerm === callTerm;",
      replace: "return server.role === 'leader' && callTerm > 0;",
    },
  ],
};
