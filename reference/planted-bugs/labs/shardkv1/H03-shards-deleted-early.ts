import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const H03: LabBug = {
  id: 'H03',
  name: 'shards-deleted-early',
  part: 'shardkv1/concurrent',
  bug: 'A controller deletes a shard at its old owner before the new one has it.',
  rule: 'the old owner keeps the shard until the new one has committed it (sharding lab)',
  scenario: 'shardkv1/concurrent/partition-controller-join',
  expected: ['acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv1/controller.ts',
      find: "    await to.callUntilAnswered('InstallShard', { shard, num, entries });\n    await from.callUntilAnswered('DeleteShard', { shard, num });",
      replace:
        "    await from.callUntilAnswered('DeleteShard', { shard, num });\n    await to.callUntilAnswered('InstallShard', { shard, num, entries });",
    },
  ],
};
