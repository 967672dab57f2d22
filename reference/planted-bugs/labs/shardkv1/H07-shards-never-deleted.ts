import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H07: LabBug = {
  id: 'H07',
  name: 'shards-never-deleted',
  part: 'shardkv1/groups',
  bug: 'A group keeps the shards that it has handed over.',
  rule: 'after the handover the old owner deletes the shard (sharding lab)',
  scenario: 'shardkv1/groups/delete-basic',
  expected: ['shards are deleted'],
  patches: [
    {
      file: 'shardkv1/shard-table.ts',
      find: 'if (num === shard.num && !shard.isServed) shard.store = new VersionedStore();',
      replace: 'void num, shard;',
    },
  ],
};
