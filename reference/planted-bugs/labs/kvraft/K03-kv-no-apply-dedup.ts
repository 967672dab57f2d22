import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K03: LabBug = {
  id: 'K03',
  name: 'kv-no-apply-dedup',
  part: 'kvraft/service',
  bug: 'The check for duplicates is made when a request arrives, not when its entry is applied.',
  rule: 'the state machine remembers the number of each client’s last operation, and skips what it has applied (Raft §8)',
  scenario: 'kvraft/service/retry-at-new-leader',
  expected: ['exactly once'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: '    if (this.hasApplied(write)) return;\n',
      replace: '',
    },
  ],
};
