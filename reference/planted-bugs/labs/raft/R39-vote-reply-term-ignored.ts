import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R39: LabBug = {
  id: 'R39',
  name: 'vote-reply-term-ignored',
  part: 'raft/election',
  bug: 'A candidate does not look at the term of a vote that is refused.',
  rule: 'Figure 2, All Servers: if RPC request or response contains a higher term, adopt it and convert to follower',
  scenario: 'raft/election/later-term',
  expected: ['leader election'],
  patches: [
    {
      file: 'raft/candidate.ts',
      find: '  if (reply.term > server.currentTerm) becomeFollower(server, reply.term);\n  else if',
      replace: '  if',
    },
  ],
};
