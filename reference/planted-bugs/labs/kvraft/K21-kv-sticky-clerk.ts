import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K21: LabBug = {
  id: 'K21',
  name: 'kv-sticky-clerk',
  part: 'kvraft/service',
  bug: 'After a server has answered once, the clerk never tries another one.',
  rule: 'any server may fail',
  scenario: 'kvraft/service/retry-at-new-leader',
  expected: ['progress'],
  hint: 'let the clerk try the next server when one does not reply or is not leader: the leader that it remembers may have failed',
  patches: [
    {
      file: 'rsm/server-group.ts',
      find: '    for (const server of this.fromLeaderOn()) {',
      replace: '    for (const server of this.leader > 0 ? [this.leader] : this.fromLeaderOn()) {',
    },
  ],
};
