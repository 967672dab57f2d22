import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R05: LabBug = {
  id: 'R05',
  name: 'voted-for-not-reset',
  part: 'raft/election',
  bug: 'The vote of an older term is kept when a higher term is adopted.',
  rule: 'Figure 2, All Servers: a higher term makes a follower; a vote belongs to one term',
  scenario: 'raft/election/many-elections',
  expected: ['leader election'],
  patches: [
    {
      file: 'raft/roles.ts',
      find: '  server.currentTerm = term;\n  server.votedFor = null;',
      replace: '  server.currentTerm = term;',
    },
  ],
};
