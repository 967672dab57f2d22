import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C13: LabBug = {
  id: 'C13',
  name: 'ctrl-wrong-waiter',
  part: 'shardctrler',
  bug: 'A waiting change is answered by any entry that is applied at its index.',
  rule: 'an index may be used again by another leader (Raft §5.3)',
  scenario: 'shardctrler/deposed-leader',
  expected: ['commit before reply', 'exactly once', 'administration'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'return isSameOperation(waiter.command, applied);',
      replace: 'return true;',
    },
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'if (this.waiters.size === 0 ||',
      replace: 'if (this.waiters.size >= 0 ||',
    },
  ],
};
