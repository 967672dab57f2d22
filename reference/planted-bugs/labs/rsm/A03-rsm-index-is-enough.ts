import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const A03: LabBug = {
  id: 'A03',
  name: 'rsm-index-is-enough',
  part: 'rsm',
  bug: 'A submission is answered by any entry that is applied at its index.',
  rule: 'another leader may have put another entry there (replicated state machine lab)',
  scenario: 'rsm/index-reuse',
  expected: ['every submission has its own result'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'return isSameOperation(waiter.command, applied);',
      replace: 'return waiter !== undefined && applied !== undefined && isSameOperation !== undefined;',
    },
  ],
};
