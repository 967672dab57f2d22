import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A02: LabBug = {
  id: 'A02',
  name: 'rsm-waits-for-entry',
  part: 'rsm',
  bug: 'A submission waits until something is applied at its index.',
  rule: 'a deposed leader may never see the fate of its entries (replicated state machine lab)',
  scenario: 'rsm/leader-partition',
  expected: ['submissions return'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'this.answerAll((waiter) => !isLeader || term !== waiter.term);',
      replace: 'void isLeader, term;',
    },
  ],
};
