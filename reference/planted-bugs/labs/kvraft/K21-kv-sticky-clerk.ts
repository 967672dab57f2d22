import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K21: LabBug = {
  id: 'K21',
  name: 'kv-sticky-clerk',
  part: 'kvraft/service',
  bug: 'After a server has answered once, the clerk never tries another one.',
  rule: 'any server may fail',
  scenario: 'kvraft/service/retry-at-new-leader',
  expected: ['progress'],
  patches: [
    {
      file: 'rsm/server-group.ts',
      find: '    for (const server of this.fromLeaderOn()) {',
      replace: '    for (const server of this.leader > 0 ? [this.leader] : this.fromLeaderOn()) {',
    },
  ],
};
