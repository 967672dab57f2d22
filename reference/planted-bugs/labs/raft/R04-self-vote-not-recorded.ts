import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R04: LabBug = {
  id: 'R04',
  name: 'self-vote-not-recorded',
  part: 'raft/election',
  bug: 'A candidate counts its own vote, but leaves votedFor empty.',
  rule: 'Figure 2, Candidates: vote for self',
  scenario: 'raft/election/two-candidates',
  expected: [],
  control:
    'a candidate or leader votes for nobody else, and if it steps down in the same term, another server has won already, without its vote',
  patches: [
    {
      file: 'raft/roles.ts',
      find: 'server.votedFor = server.me;',
      replace: 'server.votedFor = null;',
    },
    {
      file: 'raft/request-vote.ts',
      find: 'return server.votedFor === null || server.votedFor === candidateId;',
      replace: "return server.role === 'follower' && (server.votedFor === null || server.votedFor === candidateId);",
    },
  ],
};
