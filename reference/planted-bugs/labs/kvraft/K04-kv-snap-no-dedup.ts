import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K04: LabBug = {
  id: 'K04',
  name: 'kv-snap-no-dedup',
  part: 'kvraft/snapshots',
  bug: 'The table of the clients’ last operations is not in the snapshot.',
  rule: 'duplicate detection is part of the replicated state (key/value lab)',
  scenario: 'kvraft/snapshots/retry-after-restore',
  expected: ['exactly once'],
  patches: [
    {
      file: 'kvraft/kv-store.ts',
      find: 'sessions: this.sessions.encode() };',
      replace: 'sessions: {} };',
    },
  ],
};
