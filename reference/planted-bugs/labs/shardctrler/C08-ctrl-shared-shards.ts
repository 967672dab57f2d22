import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C08: LabBug = {
  id: 'C08',
  name: 'ctrl-shared-shards',
  part: 'shardctrler',
  bug: 'A move also changes the shards of the previous configuration.',
  rule: 'configurations never change once made',
  scenario: 'shardctrler/move',
  expected: ['immutable history'],
  patches: [
    {
      file: 'shardctrler/configurations.ts',
      find: 'isPossible ? config.shards.with(change.shard, change.gid) : [...config.shards];',
      replace: 'config.shards; shards[change.shard] = change.gid;',
    },
  ],
};
