import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R20: LabBug = {
  id: 'R20',
  name: 'no-truncate',
  part: 'raft/log',
  bug: 'A conflicting entry is overwritten, but the entries behind it stay.',
  rule: 'Figure 2, AppendEntries, receiver 3: delete the conflicting entry and all that follow it',
  scenario: 'raft/log/longer-tail',
  expected: ['state machine safety', 'leader completeness', 'apply order'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  removeConflicting(log, index);\n  log.append(...entries.slice(firstNew));',
      replace:
        '  const behind = log.entriesFrom(index + entries.length - firstNew, log.lastIndex);\n  removeConflicting(log, index);\n  log.append(...entries.slice(firstNew), ...behind.map((entry) => ({ ...entry })));',
    },
  ],
};
