import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H02: LabBug = {
  id: 'H02',
  name: 'shards-installed-again',
  part: 'shardkv1/groups',
  bug: 'A shard that is installed a second time replaces the first copy, which has newer writes.',
  rule: 'controllers may repeat a step (sharding lab)',
  scenario: 'shardkv1/groups/late-steps',
  expected: ['acknowledged writes last', 'no stale reads', 'one writer per version', 'whole values', 'right errors'],
  patches: [
    {
      file: 'shardkv1/shard-table.ts',
      find: 'if (num > this.shards[place]!.num) {',
      replace: 'if (num >= this.shards[place]!.num) {',
    },
  ],
};
