import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S01: LabBug = {
  id: 'S01',
  name: 'shard-skip-config',
  part: 'shardkv',
  bug: 'A group changes to the latest configuration at once, and skips those before it.',
  rule: 'configurations are taken one by one, in order (sharding lab)',
  scenario: 'shardkv/config-burst',
  expected: ['progress', 'acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'return config.num === this.config.num + 1 && this.hasAllItsShards();',
      replace: 'return config.num > this.config.num && this.hasAllItsShards();',
    },
    {
      file: 'shardkv/reconfiguration.ts',
      find: 'query(this.machine.configNum + 1)',
      replace: 'query(-1)',
    },
  ],
};
