import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R01: LabBug = {
  id: 'R01',
  name: 'vote-twice',
  part: 'raft/election',
  bug: 'A server grants its vote to every candidate that asks, also to a second one in the same term.',
  rule: 'Figure 2, RequestVote, receiver 2: grant only if votedFor is null or candidateId',
  scenario: 'raft/election/two-candidates',
  expected: ['one vote per term', 'election safety'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: 'return server.votedFor === null || server.votedFor === candidateId;',
      replace: 'return candidateId >= 0;',
    },
  ],
};
