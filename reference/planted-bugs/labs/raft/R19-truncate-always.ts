import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R19: LabBug = {
  id: 'R19',
  name: 'truncate-always',
  part: 'raft/log',
  bug: 'All entries behind prevLogIndex are deleted, even those that agree.',
  rule: 'Figure 2, AppendEntries, receiver 3: delete only from an entry that conflicts',
  scenario: 'raft/log/overtaken-append',
  expected: ['state machine safety', 'leader completeness', 'durability'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  const firstNew = entries.findIndex((entry, offset) => !log.matches(prevLogIndex + 1 + offset, entry.term));\n  if (firstNew === -1) return false;\n',
      replace:
        '  const firstNew = prevLogIndex < log.lastIncludedIndex ? log.lastIncludedIndex - prevLogIndex : 0;\n  if (firstNew > entries.length) return false;\n',
    },
  ],
};
