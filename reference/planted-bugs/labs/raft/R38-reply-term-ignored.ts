import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R38: LabBug = {
  id: 'R38',
  name: 'reply-term-ignored',
  part: 'raft/election',
  bug: 'A leader does not look at the term in replies to its calls.',
  rule: 'Figure 2, All Servers: if RPC request or response contains a higher term, adopt it and convert to follower',
  scenario: 'raft/election/later-term',
  expected: ['leader election', 'agreement', 'term stability'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '  if (replyTerm > server.currentTerm) becomeFollower(server, replyTerm);\n',
      replace: '',
    },
  ],
};
