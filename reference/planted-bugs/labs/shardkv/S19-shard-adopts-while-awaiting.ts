import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S19: LabBug = {
  id: 'S19',
  name: 'shard-adopts-while-awaiting',
  part: 'shardkv',
  bug: 'A group goes on to the next configuration while shards are missing.',
  rule: 'a shard to give away later must have arrived first',
  scenario: 'shardkv/config-burst',
  expected: ['progress', 'acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: ' && this.hasAllItsShards();\n  }\n\n  hasAllItsShards',
      replace: ';\n  }\n\n  hasAllItsShards',
    },
    {
      file: 'shardkv/reconfiguration.ts',
      find: 'if (!this.replica.isLeader() || !this.machine.hasAllItsShards()) return false;',
      replace: 'if (!this.replica.isLeader()) return false;',
    },
  ],
};
