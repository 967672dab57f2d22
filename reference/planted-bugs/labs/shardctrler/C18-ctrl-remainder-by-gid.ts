import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C18: LabBug = {
  id: 'C18',
  name: 'ctrl-remainder-by-gid',
  part: 'shardctrler',
  bug: 'Where the shards do not divide evenly, the groups with the lowest gids get one more, whatever they have.',
  rule: 'a change moves as few shards as balance allows (shard controller lab)',
  scenario: 'shardctrler/minimal-transfers-after-multijoins',
  expected: ['minimal transfer'],
  patches: [
    {
      file: 'shardctrler/rebalance.ts',
      find: 'shardsOf(b) - shardsOf(a) || a - b',
      replace: 'a - b',
    },
  ],
};
