import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R40: LabBug = {
  id: 'R40',
  name: 'votes-counted-twice',
  part: 'raft/election',
  bug: 'A candidate counts replies, not servers: a server that answers twice counts as two.',
  rule: '§5.2: a candidate wins with votes from a majority of the servers',
  scenario: 'raft/election/one-voter',
  expected: ['leader needs a majority', 'election safety'],
  patches: [
    {
      file: 'raft/candidate.ts',
      find: '  election.votes.add(voter);',
      replace: '  election.votes.add(voter + server.peers.length * election.votes.size);',
    },
  ],
};
