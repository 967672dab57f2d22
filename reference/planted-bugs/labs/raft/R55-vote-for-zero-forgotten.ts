import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R55: LabBug = {
  id: 'R55',
  name: 'vote-for-zero-forgotten',
  part: 'raft/election',
  bug: 'A vote for server 0 counts as no vote.',
  rule: 'Figure 2, RequestVote, receiver 2: grant only if votedFor is null or candidateId',
  scenario: 'raft/election/two-candidates',
  expected: ['one vote per term', 'election safety'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: 'server.votedFor === null ||',
      replace: '!server.votedFor ||',
    },
  ],
};
