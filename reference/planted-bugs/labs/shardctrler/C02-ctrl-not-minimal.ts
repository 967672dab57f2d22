import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C02: LabBug = {
  id: 'C02',
  name: 'ctrl-not-minimal',
  part: 'shardctrler',
  bug: 'All shards are dealt anew at every change.',
  rule: 'a change moves as few shards as balance allows (shard controller lab)',
  scenario: 'shardctrler/minimal-transfers-after-joins',
  expected: ['minimal transfer'],
  patches: [
    {
      file: 'shardctrler/rebalance.ts',
      find: '  const room = quotas(shards, gids);\n',
      replace:
        '  if (gids.length > 0) return shards.map((_, shard) => gids[shard % gids.length]!);\n  const room = quotas(shards, gids);\n',
    },
  ],
};
