import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C17: LabBug = {
  id: 'C17',
  name: 'ctrl-no-apply-dedup',
  part: 'shardctrler',
  bug: 'The check for duplicates is made when a request arrives, not when its entry is applied.',
  rule: 'a retry may be in the log twice (Raft §8)',
  scenario: 'shardctrler/duplicated-requests',
  expected: ['exactly once'],
  patches: [
    {
      file: 'shardctrler/ctrler-machine.ts',
      find: 'if (this.hasApplied(change)) return;',
      replace: '',
    },
  ],
};
