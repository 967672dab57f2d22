import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H08: LabBug = {
  id: 'H08',
  name: 'shards-left-behind',
  part: 'shardkv1/recovery',
  bug: 'A controller gives up a group that does not answer, and goes on.',
  rule: 'a change moves all its shards (sharding lab)',
  scenario: 'shardkv1/recovery/join-leave',
  expected: ['a change moves all its shards'],
  patches: [
    {
      file: 'shardkv1/controller.ts',
      find: "const { err, entries } = await from.callUntilAnswered<FreezeReply>('FreezeShard', { shard, num });",
      replace:
        "const { err, entries } = (await from.call<FreezeReply>('FreezeShard', { shard, num })) ?? { err: 'ErrNotReady', entries: [] };",
    },
  ],
};
