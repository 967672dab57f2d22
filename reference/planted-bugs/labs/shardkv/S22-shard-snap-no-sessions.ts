import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S22: LabBug = {
  id: 'S22',
  name: 'shard-snap-no-sessions',
  part: 'shardkv',
  bug: 'A group’s snapshot lacks the duplicate table of its shards.',
  rule: 'sharding lab: the snapshot holds the whole state of the service; a request is applied at most once',
  scenario: 'shardkv/retry-after-restore',
  expected: ['exactly once'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'new Map(held.map(([shard, store]) => [shard, new KVStore(store)]))',
      replace: 'new Map(held.map(([shard, store]) => [shard, new KVStore({ data: store.data, sessions: {} })]))',
    },
  ],
};
