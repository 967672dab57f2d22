import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S23: LabBug = {
  id: 'S23',
  name: 'shard-old-owner-reads',
  part: 'shardkv',
  bug: 'The old owner answers gets until the new one has confirmed the shard.',
  rule: 'a shard is served by one group at a time: the new owner may have taken writes before its confirmation arrives',
  scenario: 'shardkv/old-owner',
  expected: ['no stale reads', 'shards are spread'],
  patches: [
    {
      file: 'shardkv/server.ts',
      find: 'if (!machine.canServe(key2shard(command.key)))',
      replace: "if (command.op !== 'get' && !machine.canServe(key2shard(command.key)))",
    },
    {
      file: 'shardkv/shard-machine.ts',
      find: '    const shard = key2shard(command.key);\n',
      replace:
        "    const shard = key2shard(command.key);\n    const leaving = this.leaving.find((departure) => departure.shard === shard);\n    if (command.op === 'get' && leaving) return new KVStore(leaving.store).apply(command);\n",
    },
  ],
};
