import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S11: LabBug = {
  id: 'S11',
  name: 'shard-block-all',
  part: 'shardkv',
  bug: 'A group serves nothing while any of its shards is on the way.',
  rule: 'a migration delays only the shards that it moves (sharding lab, challenge 2)',
  scenario: 'shardkv/challenge-2-partial',
  expected: ['unaffected shards stay available'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'return this.isAssigned(shard) && this.held.has(shard);',
      replace: 'return this.isAssigned(shard) && this.hasAllItsShards();',
    },
  ],
};
