import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C01: LabBug = {
  id: 'C01',
  name: 'ctrl-map-order',
  part: 'shardctrler',
  bug: 'Shards are dealt in the order of an unordered map.',
  rule: 'all replicas go through the same states (Raft §2)',
  scenario: 'shardctrler/same-config-on-servers',
  expected: ['replica agreement'],
  patches: [
    {
      file: 'shardctrler/configurations.ts',
      find: '.sort((a, b) => a - b);',
      replace: '.sort(() => Math.random() - 0.5);',
    },
    {
      file: 'shardctrler/rebalance.ts',
      find: 'shardsOf(b) - shardsOf(a) || a - b',
      replace: 'shardsOf(b) - shardsOf(a)',
    },
  ],
};
