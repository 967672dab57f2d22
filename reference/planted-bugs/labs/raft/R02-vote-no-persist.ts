import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R02: LabBug = {
  id: 'R02',
  name: 'vote-no-persist',
  part: 'raft/persistence',
  bug: 'The vote is not saved before it is given.',
  rule: 'Figure 2, State: votedFor is persistent, updated before responding to RPCs',
  scenario: 'raft/persistence/vote-survives-crash',
  expected: ['one vote per term', 'election safety', 'persist before reply'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: '    server.votedFor = candidateId;\n    server.persist();',
      replace: '    server.votedFor = candidateId;',
    },
  ],
};
