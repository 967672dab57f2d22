import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C16: LabBug = {
  id: 'C16',
  name: 'ctrl-join-first-only',
  part: 'shardctrler',
  bug: 'If several groups join at once, only the first one is added.',
  rule: 'join and leave take any number of groups (shard controller lab)',
  scenario: 'shardctrler/multi-leave-join',
  expected: ['membership'],
  patches: [
    {
      file: 'shardctrler/configurations.ts',
      find: 'const groups = { ...copyOf(config.groups), ...copyOf(change.groups) };',
      replace:
        'const [g] = Object.entries(change.groups); const groups = { ...copyOf(config.groups), ...copyOf(Object.fromEntries([g!])) };',
    },
  ],
};
