import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R21: LabBug = {
  id: 'R21',
  name: 'commit-old-term',
  part: 'raft/persistence',
  bug: 'A leader commits an entry of an older term when it is on a majority.',
  rule: 'Figure 2, Rules for Servers, Leaders: commit by counting only entries of the current term (section 5.4.2, Figure 8)',
  scenario: 'raft/persistence/figure-8-commit',
  expected: ['state machine safety'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: 'return server.log.termAt(index) === server.currentTerm;',
      replace: 'return index > 0;',
    },
  ],
};
