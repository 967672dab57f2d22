import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S10: LabBug = {
  id: 'S10',
  name: 'shard-mutual-wait',
  part: 'shardkv',
  bug: 'A group accepts no shards while it still has shards to hand over.',
  rule: 'groups must not wait for each other in a circle',
  scenario: 'shardkv/crossing-handovers',
  expected: ['progress'],
  patches: [
    {
      file: 'shardkv/handover.ts',
      find: '    // What is applied is committed, so any server may confirm it.\n',
      replace: "    if (this.machine.departures.length > 0) return { err: 'ErrNotReady' };\n",
    },
  ],
};
