import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K15: LabBug = {
  id: 'K15',
  name: 'kv-global-seq',
  part: 'kvraft/service',
  bug: 'Duplicates are recognised by one sequence number for all clients.',
  rule: 'clients number their operations independently of each other',
  scenario: 'kvraft/service/concurrent',
  expected: ['acknowledged writes last', 'commit before reply'],
  patches: [
    {
      file: 'rsm/session-table.ts',
      find: 'return write.seq <= (this.latest.get(write.clientId) ?? 0);',
      replace: 'return write.seq <= Math.max(0, ...this.latest.values());',
    },
  ],
};
