import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C04: LabBug = {
  id: 'C04',
  name: 'ctrl-leave-all',
  part: 'shardctrler',
  bug: 'The shards of the last group that leaves stay with it.',
  rule: 'without groups every shard is at gid 0 (shard controller lab)',
  scenario: 'shardctrler/more-groups-than-shards',
  expected: ['every shard is served'],
  patches: [
    {
      file: 'shardctrler/rebalance.ts',
      find: 'if (gids.length === 0) return shards.map(() => NOBODY);',
      replace: 'if (gids.length === 0) return [...shards];',
    },
  ],
};
