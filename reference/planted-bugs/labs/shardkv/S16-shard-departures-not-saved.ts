import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S16: LabBug = {
  id: 'S16',
  name: 'shard-departures-not-saved',
  part: 'shardkv',
  bug: 'Shards that wait to be handed over are not in the snapshot.',
  rule: 'a snapshot holds the whole state (Raft §7)',
  scenario: 'shardkv/unaffected-giver',
  expected: ['progress', 'acknowledged writes last'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'held, leaving: this.leaving };',
      replace: 'held, leaving: [] };',
    },
  ],
};
