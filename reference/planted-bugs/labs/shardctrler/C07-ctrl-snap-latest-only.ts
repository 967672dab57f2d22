import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C07: LabBug = {
  id: 'C07',
  name: 'ctrl-snap-latest-only',
  part: 'shardctrler',
  bug: 'The controller’s snapshot holds the latest configuration only.',
  rule: 'every configuration can be read for ever (shard controller lab)',
  scenario: 'shardctrler/retry-after-restore',
  expected: ['immutable history', 'exactly once'],
  patches: [
    {
      file: 'shardctrler/ctrler-machine.ts',
      find: 'JSON.stringify({ configs: this.configs,',
      replace: 'JSON.stringify({ configs: [FIRST_CONFIG, this.latest()],',
    },
  ],
};
