import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R27: LabBug = {
  id: 'R27',
  name: 'fast-backup-off-by-one',
  part: 'raft/persistence',
  bug: 'The leader goes back one entry too few, and never reaches the conflict.',
  rule: 'Lecture 7, case 2: nextIndex is the leader’s last entry of the conflicting term, plus one at most',
  scenario: 'raft/persistence/figure-8-unreliable',
  expected: ['agreement', 'fast backup', 'leader election'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '  return lastOfTerm === undefined ? xIndex : lastOfTerm + 1;',
      replace: '  return lastOfTerm === undefined ? xIndex + 1 : lastOfTerm + 2;',
    },
  ],
};
