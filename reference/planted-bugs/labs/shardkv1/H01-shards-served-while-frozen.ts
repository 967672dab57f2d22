import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H01: LabBug = {
  id: 'H01',
  name: 'shards-served-while-frozen',
  part: 'shardkv1/groups',
  bug: 'A group goes on serving a shard that it has handed over, until it is told to delete it.',
  rule: 'from the freeze on nothing changes in the shard (sharding lab)',
  scenario: 'shardkv1/groups/many-concurrent-clerk-reliable',
  expected: ['acknowledged writes last', 'no stale reads', 'one writer per version', 'whole values'],
  patches: [
    {
      file: 'shardkv1/shard-table.ts',
      find: 'if (!shard.isServed) return',
      replace: 'if (!shard.isServed && shard.store.encode().length === 0) return',
    },
  ],
};
