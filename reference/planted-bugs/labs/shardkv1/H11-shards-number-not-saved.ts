import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H11: LabBug = {
  id: 'H11',
  name: 'shards-number-not-saved',
  part: 'shardkv1/concurrent',
  bug: 'A snapshot lacks the number of each shard’s latest change, so old steps count as new ones after a restart.',
  rule: 'a snapshot holds the whole state that the log has made (Raft §7)',
  scenario: 'shardkv1/concurrent/partition-controller-join',
  expected: ['acknowledged writes last', 'no stale reads', 'one writer per version', 'progress'],
  patches: [
    {
      file: 'shardkv1/shard-table.ts',
      find: '({ ...shard, entries: store.encode() })',
      replace: '({ ...shard, num: 0, entries: store.encode() })',
    },
  ],
};
