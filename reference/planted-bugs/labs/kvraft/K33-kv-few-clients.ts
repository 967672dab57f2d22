import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K33: LabBug = {
  id: 'K33',
  name: 'kv-few-clients',
  part: 'kvraft/service',
  bug: 'Servers remember the eight clients that have written last.',
  rule: 'a client may try again at any time, and its operation takes effect once (Raft §8)',
  scenario: 'kvraft/service/late-retry',
  expected: ['exactly once'],
  patches: [
    {
      file: 'rsm/session-table.ts',
      find: '    this.latest.set(write.clientId, write.seq);\n',
      replace:
        '    this.latest.delete(write.clientId);\n    this.latest.set(write.clientId, write.seq);\n    if (this.latest.size > 8) this.latest.delete([...this.latest.keys()][0]!);\n',
    },
  ],
};
