import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R50: LabBug = {
  id: 'R50',
  name: 'success-behind-snapshot',
  part: 'raft/snapshots',
  bug: 'If entries begin within a follower’s snapshot, the follower confirms them and stores none of them.',
  rule: 'Figure 2, AppendEntries, receiver 4: append any new entries not already in the log',
  scenario: 'raft/snapshots/follower-trims-first',
  expected: ['persist before reply', 'state machine safety', 'commit needs a majority', 'leader completeness'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  if (reconcile(log, args.prevLogIndex, args.entries)) server.persist();',
      replace:
        '  if (args.prevLogIndex < log.lastIncludedIndex) return { term: server.currentTerm, success: true };\n  if (reconcile(log, args.prevLogIndex, args.entries)) server.persist();',
    },
  ],
};
