import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R64: LabBug = {
  id: 'R64',
  name: 'own-term-somewhere',
  part: 'raft/persistence',
  bug: 'A leader commits an entry of an earlier term by counting, as soon as its own log has one of the current term.',
  rule: 'Figure 2, Rules for Servers, Leaders: commit by counting only entries of the current term (section 5.4.2, Figure 8)',
  scenario: 'raft/persistence/figure-8-commit',
  expected: ['state machine safety'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: 'return server.log.termAt(index) === server.currentTerm;',
      replace: 'return server.log.lastTerm === server.currentTerm;',
    },
  ],
};
