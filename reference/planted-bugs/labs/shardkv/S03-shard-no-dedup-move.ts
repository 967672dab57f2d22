import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S03: LabBug = {
  id: 'S03',
  name: 'shard-no-dedup-move',
  part: 'shardkv',
  bug: 'A shard is handed over without its duplicate table.',
  rule: 'a retry may reach the next owner (sharding lab)',
  scenario: 'shardkv/retry-at-new-owner',
  expected: ['exactly once'],
  hint: 'migrate a shard together with its duplicate table, and let a clerk reuse the request number when it retries at another group',
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: "'InstallShard', { configNum, shard, store });",
      replace: "'InstallShard', { configNum, shard, store: { ...store, sessions: {} } });",
    },
  ],
};
