import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H06: LabBug = {
  id: 'H06',
  name: 'shards-frozen-by-anybody',
  part: 'shardkv1/groups',
  bug: 'A group freezes a shard even for an outdated change.',
  rule: 'a group refuses the steps of earlier changes (sharding lab)',
  scenario: 'shardkv1/groups/late-steps',
  expected: ['progress', 'changes end'],
  patches: [
    {
      file: 'shardkv1/shard-table.ts',
      find: "if (num < shard.num || (num === shard.num && shard.isServed)) return { err: 'ErrOutdated' };\n    shard.num = num;",
      replace: 'shard.num = Math.max(num, shard.num);',
    },
  ],
};
