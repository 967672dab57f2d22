import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H05: LabBug = {
  id: 'H05',
  name: 'shards-current-too-early',
  part: 'shardkv1/recovery',
  bug: 'A controller makes the new configuration current before its shards have moved.',
  rule: 'a configuration is current when its shards are in place (sharding lab)',
  scenario: 'shardkv1/recovery/recover-ctrler',
  expected: ['progress', 'no stale reads'],
  patches: [
    {
      file: 'shardkv1/controller.ts',
      find: '    await Promise.all(moving.map((shard) => move(shard, before, next)));\n    await configs.put(CURRENT, JSON.stringify(next), current.version);',
      replace:
        '    await configs.put(CURRENT, JSON.stringify(next), current.version);\n    await Promise.all(moving.map((shard) => move(shard, before, next)));',
    },
  ],
};
