import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S05: LabBug = {
  id: 'S05',
  name: 'shard-serve-early',
  part: 'shardkv',
  bug: 'A group serves a shard before its data has arrived.',
  rule: 'a shard is served by one group at a time, from one copy',
  scenario: 'shardkv/absent-giver',
  expected: ['safe handover', 'no stale reads', 'acknowledged writes last'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: 'if (owner === this.gid && this.owners[shard] === NOBODY)',
      replace: 'if (owner === this.gid && !this.held.has(shard))',
    },
  ],
};
