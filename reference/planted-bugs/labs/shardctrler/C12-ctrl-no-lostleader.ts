import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C12: LabBug = {
  id: 'C12',
  name: 'ctrl-no-lostleader',
  part: 'shardctrler',
  bug: 'A waiting change never notices that its server has lost the leadership.',
  rule: 'an entry of a deposed leader may never be committed (Raft §5.3)',
  scenario: 'shardctrler/deposed-leader',
  expected: ['administration'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'if (this.waiters.size === 0 ||',
      replace: 'if (this.waiters.size >= 0 ||',
    },
    {
      file: 'rsm/server-group.ts',
      find: 'const PATIENCE_MS = 500;',
      replace: 'const PATIENCE_MS = 2 ** 31 - 1;',
    },
  ],
};
