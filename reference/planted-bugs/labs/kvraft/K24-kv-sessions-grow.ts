import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K24: LabBug = {
  id: 'K24',
  name: 'kv-sessions-grow',
  part: 'kvraft/snapshots',
  bug: 'The snapshot contains the numbers of all operations, and grows forever.',
  rule: 'a client has one operation at a time (key/value lab)',
  scenario: 'kvraft/snapshots/snapshot-size',
  expected: ['snapshots are small'],
  patches: [
    {
      file: 'rsm/session-table.ts',
      find: '    this.latest.set(write.clientId, write.seq);',
      replace: '    this.latest.set(write.clientId, write.seq); this.latest.set(write.clientId + write.seq, 1);',
    },
  ],
};
