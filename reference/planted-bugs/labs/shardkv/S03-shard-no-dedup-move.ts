import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S03: LabBug = {
  id: 'S03',
  name: 'shard-no-dedup-move',
  part: 'shardkv',
  bug: 'A shard is handed over without its duplicate table.',
  rule: 'a retry may reach the next owner (sharding lab)',
  scenario: 'shardkv/retry-at-new-owner',
  expected: ['exactly once'],
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: "'InstallShard', { configNum, shard, store });",
      replace: "'InstallShard', { configNum, shard, store: { ...store, sessions: {} } });",
    },
  ],
};
