import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S12: LabBug = {
  id: 'S12',
  name: 'shard-stuck-replay',
  part: 'shardkv',
  bug: 'A new leader commits nothing of its own.',
  rule: 'a leader commits what earlier terms left only together with an entry of its own (Raft §5.4.2)',
  scenario: 'shardkv/restart-after-handover',
  expected: ['progress'],
  patches: [
    {
      file: 'shardkv/reconfiguration.ts',
      find: '      this.settleTerm();\n',
      replace: '',
    },
  ],
};
