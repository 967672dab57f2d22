import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H10: LabBug = {
  id: 'H10',
  name: 'shards-block-all',
  part: 'shardkv1/groups',
  bug: 'A group serves nothing while any of its shards is on the way to another group.',
  rule: 'a migration delays only the shards that it moves (sharding lab)',
  scenario: 'shardkv1/groups/progress-join',
  expected: ['unaffected shards stay available'],
  patches: [
    {
      file: 'shardkv1/shard-table.ts',
      find: 'if (!shard.isServed) return',
      replace:
        'if (!shard.isServed || this.shards.some((each) => !each.isServed && each.store.encode().length > 0)) return',
    },
  ],
};
