import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R43: LabBug = {
  id: 'R43',
  name: 'vote-in-old-term',
  part: 'raft/election',
  bug: 'A request of an earlier term is granted when votedFor is free.',
  rule: 'Figure 2, RequestVote, receiver 1: reply false if term < currentTerm',
  scenario: 'raft/election/late-requests',
  expected: ['one vote per term', 'election safety'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: 'args.term === server.currentTerm && isVoteFree',
      replace: 'isVoteFree',
    },
    {
      file: 'raft/request-vote.ts',
      find: 'return { term: server.currentTerm, voteGranted };',
      replace: 'return { term: voteGranted ? args.term : server.currentTerm, voteGranted };',
    },
  ],
};
