// Changes of the references after which one group keeps all keys.

import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';

export const STAYS_AT_FIRST_CONFIG: LabBug['patches'] = [
  { file: 'shardkv/clerk.ts', find: 'ctrler.query(-1)', replace: 'ctrler.query(1)' },
  {
    file: 'shardkv/reconfiguration.ts',
    find: 'if (!this.replica.isLeader() ||',
    replace: 'if (this.machine.configNum > 0 || !this.replica.isLeader() ||',
  },
];

export const ONLY_STORES_CONFIGS: LabBug['patches'] = [
  {
    file: 'shardkv1/controller.ts',
    find: 'await Promise.all(moving.map((shard) => move(shard, before, next)));',
    replace: '',
  },
  {
    file: 'shardkv1/clerk.ts',
    find: 'config.groups[config.shards[key2shard(args.key)]!]!',
    replace: "['server-1-0', 'server-1-1', 'server-1-2']",
  },
];
