import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S28: LabBug = {
  id: 'S28',
  name: 'shard-keeper-not-in-snapshot',
  part: 'shardkv',
  bug: 'A snapshot lacks who had each shard last. That is taken from the configuration, which is wrong while no group has the shards.',
  rule: 'a snapshot holds the whole state that the log has made (Raft §7)',
  scenario: 'shardkv/restart-after-handover',
  expected: ['acknowledged writes last', 'no stale reads'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'this.owners = owners;',
      replace: 'this.owners = [...config.shards];',
    },
  ],
};
