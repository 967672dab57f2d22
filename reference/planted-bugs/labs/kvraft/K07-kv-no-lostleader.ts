import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K07: LabBug = {
  id: 'K07',
  name: 'kv-no-lostleader',
  part: 'kvraft/service',
  bug: 'A waiting request never notices that its server has lost the leadership.',
  rule: 'an entry of a deposed leader may never be committed (Raft §5.3)',
  scenario: 'kvraft/service/deposed-leader',
  expected: ['progress'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'if (this.waiters.size === 0 || this.leadershipCheck !== undefined) return;',
      replace: 'if (this.waiters.size >= 0) return;',
    },
    {
      file: 'rsm/server-group.ts',
      find: 'const PATIENCE_MS = 500;',
      replace: 'const PATIENCE_MS = 2 ** 31 - 1;',
    },
  ],
};
