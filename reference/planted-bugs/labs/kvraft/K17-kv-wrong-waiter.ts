import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K17: LabBug = {
  id: 'K17',
  name: 'kv-wrong-waiter',
  part: 'kvraft/service',
  bug: 'A waiting request is answered by any entry that is applied at its index.',
  rule: 'an index may be used again by another leader (Raft §5.3)',
  scenario: 'kvraft/service/index-reuse',
  expected: ['acknowledged writes last', 'commit before reply'],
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
