import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C19: LabBug = {
  id: 'C19',
  name: 'ctrl-leave-first-only',
  part: 'shardctrler',
  bug: 'If several groups leave at once, only the first one is removed.',
  rule: 'join and leave take any number of groups (shard controller lab)',
  scenario: 'shardctrler/multi-leave-join',
  expected: ['membership'],
  patches: [
    {
      file: 'shardctrler/configurations.ts',
      find: 'without(config.groups, change.gids)',
      replace: 'without(config.groups, change.gids.slice(0, 1))',
    },
  ],
};
