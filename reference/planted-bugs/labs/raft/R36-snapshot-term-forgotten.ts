import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R36: LabBug = {
  id: 'R36',
  name: 'snapshot-term-forgotten',
  part: 'raft/snapshots',
  bug: 'The term of the last entry in the snapshot is forgotten.',
  rule: 'Figure 13 and §7: lastIncludedTerm is kept for the check of the AppendEntries that follows the snapshot',
  scenario: 'raft/snapshots/snapshot-install',
  expected: ['agreement', 'message economy', 'log compaction', 'snapshot transfer', 'leader election'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '    prevLogTerm: log.termAt(prevLogIndex),',
      replace: '    prevLogTerm: prevLogIndex === log.lastIncludedIndex ? 0 : log.termAt(prevLogIndex),',
    },
  ],
};
