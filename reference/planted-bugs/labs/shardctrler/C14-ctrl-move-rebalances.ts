import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C14: LabBug = {
  id: 'C14',
  name: 'ctrl-move-rebalances',
  part: 'shardctrler',
  bug: 'A move is followed by rebalancing.',
  rule: 'a move assigns one shard and nothing else (shard controller lab)',
  scenario: 'shardctrler/move',
  expected: ['exact placement'],
  patches: [
    {
      file: 'shardctrler/configurations.ts',
      find: 'return { num, shards, groups: copyOf(config.groups) };',
      replace: 'return { num, shards: rebalance(shards, gidsOf(config.groups)), groups: copyOf(config.groups) };',
    },
  ],
};
