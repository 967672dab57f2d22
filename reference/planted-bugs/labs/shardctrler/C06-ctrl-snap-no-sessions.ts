import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const C06: LabBug = {
  id: 'C06',
  name: 'ctrl-snap-no-sessions',
  part: 'shardctrler',
  bug: 'The controller’s snapshot lacks the table of duplicates.',
  rule: 'duplicate detection is part of the replicated state',
  scenario: 'shardctrler/retry-after-restore',
  expected: ['exactly once'],
  patches: [
    {
      file: 'shardctrler/ctrler-machine.ts',
      find: 'sessions: this.sessions.encode() }',
      replace: 'sessions: {} }',
    },
  ],
};
