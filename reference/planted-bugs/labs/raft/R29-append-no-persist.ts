import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R29: LabBug = {
  id: 'R29',
  name: 'append-no-persist',
  part: 'raft/persistence',
  bug: 'A follower acknowledges entries that it has not saved.',
  rule: 'Figure 2, State: log[] is persistent, updated before responding to RPCs',
  scenario: 'raft/persistence/entry-survives-crash',
  expected: ['persist before reply', 'state machine safety', 'durability', 'leader completeness'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: 'if (reconcile(log, args.prevLogIndex, args.entries)) server.persist();',
      replace: 'reconcile(log, args.prevLogIndex, args.entries);',
    },
  ],
};
