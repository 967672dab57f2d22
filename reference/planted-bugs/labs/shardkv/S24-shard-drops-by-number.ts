import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const S24: LabBug = {
  id: 'S24',
  name: 'shard-drops-by-number',
  part: 'shardkv',
  bug: 'A confirmation deletes every copy of the shard, even one that is on its way to another group.',
  rule: 'a confirmation is for one move of a shard: the shard may have come back and left again since',
  scenario: 'shardkv/away-again',
  expected: ['progress', 'acknowledged writes last'],
  patches: [
    {
      file: 'shardkv/shard-machine.ts',
      find: '!isSameMove(departure, command)',
      replace: 'departure.shard !== command.shard',
    },
  ],
};
