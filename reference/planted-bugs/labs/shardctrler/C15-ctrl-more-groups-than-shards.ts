import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C15: LabBug = {
  id: 'C15',
  name: 'ctrl-more-groups-than-shards',
  part: 'shardctrler',
  bug: 'Every group gets a shard, even if there are more groups than shards.',
  rule: 'with more groups than shards some have none',
  scenario: 'shardctrler/more-groups-than-shards',
  expected: ['balance', 'every shard is served'],
  patches: [
    {
      file: 'shardctrler/rebalance.ts',
      find: 'const share = Math.floor(shards.length / gids.length);',
      replace: 'const share = Math.max(1, Math.floor(shards.length / gids.length));',
    },
  ],
};
