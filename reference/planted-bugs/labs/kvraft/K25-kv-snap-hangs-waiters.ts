import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K25: LabBug = {
  id: 'K25',
  name: 'kv-snap-hangs-waiters',
  part: 'kvraft/snapshots',
  bug: 'A waiting request is answered when its entry is applied, but not when a snapshot replaces the entry.',
  rule: 'a snapshot may take the place of the entry (Raft §7)',
  scenario: 'kvraft/snapshots/request-overtaken-by-snapshot',
  expected: ['progress'],
  patches: [
    {
      file: 'rsm/server-group.ts',
      find: 'const PATIENCE_MS = 500;',
      replace: 'const PATIENCE_MS = 2 ** 31 - 1;',
    },
    {
      file: 'rsm/replicated-state-machine.ts',
      find: '    this.answerAll((_, index) => index <= snapshotIndex);',
      replace: '',
    },
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'if (this.waiters.size === 0 ||',
      replace: 'if (this.waiters.size >= 0 ||',
    },
  ],
};
