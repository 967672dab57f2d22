import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R56: LabBug = {
  id: 'R56',
  name: 'vote-reset-in-term',
  part: 'raft/election',
  bug: 'A server that hears a leader forgets its vote, although the term is the same.',
  rule: 'Figure 2, State: votedFor is the candidate that received the vote in the current term',
  scenario: 'raft/election/two-candidates',
  expected: ['one vote per term', 'election safety'],
  patches: [
    {
      file: 'raft/roles.ts',
      find: "  server.role = 'follower';",
      replace: "  server.role = 'follower';\n  if (!wasLeader) server.votedFor = null;",
    },
  ],
};
