import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R62: LabBug = {
  id: 'R62',
  name: 'append-before-snapshot-refused',
  part: 'raft/snapshots',
  bug: 'A follower refuses entries that begin before its snapshot, as if the call were an old one.',
  rule: 'Figure 2, AppendEntries, receiver 4: append any new entries not already in the log',
  scenario: 'raft/snapshots/follower-trims-first',
  expected: ['followers catch up'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  if (!log.matches(args.prevLogIndex, args.prevLogTerm)) {',
      replace:
        '  if (args.prevLogIndex < log.lastIncludedIndex) return { term: server.currentTerm, success: false, xLen: args.prevLogIndex };\n  if (!log.matches(args.prevLogIndex, args.prevLogTerm)) {',
    },
  ],
};
