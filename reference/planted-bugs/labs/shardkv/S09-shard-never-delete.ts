import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S09: LabBug = {
  id: 'S09',
  name: 'shard-never-delete',
  part: 'shardkv',
  bug: 'A shard that was handed over is never deleted.',
  rule: 'a group keeps nothing of what it has handed over (sharding lab, challenge 1)',
  scenario: 'shardkv/challenge-1-delete',
  expected: ['shards are deleted'],
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: "return reply?.err === 'OK';",
      replace: 'return reply === undefined && false;',
    },
  ],
};
