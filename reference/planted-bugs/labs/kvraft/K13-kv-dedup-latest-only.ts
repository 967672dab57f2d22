import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K13: LabBug = {
  id: 'K13',
  name: 'kv-dedup-latest-only',
  part: 'kvraft/service',
  bug: 'Only a client’s very last operation is recognised as a duplicate.',
  rule: 'copies may arrive after later operations',
  scenario: 'kvraft/service/duplicated-requests',
  expected: ['exactly once'],
  patches: [
    {
      file: 'rsm/session-table.ts',
      find: 'write.seq <= (this.latest',
      replace: 'write.seq === (this.latest',
    },
  ],
};
