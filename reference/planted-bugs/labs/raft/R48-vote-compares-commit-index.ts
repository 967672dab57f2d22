import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R48: LabBug = {
  id: 'R48',
  name: 'vote-compares-commit-index',
  part: 'raft/log',
  bug: 'A voter compares the candidate’s log with the entries that it knows to be committed, not with its whole log.',
  rule: '§5.4.1: the voter denies its vote if its own log is more up-to-date than that of the candidate',
  scenario: 'raft/log/stale-campaigner',
  expected: ['state machine safety', 'leader completeness'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: '  if (lastLogTerm !== server.log.lastTerm) return lastLogTerm > server.log.lastTerm;\n  return lastLogIndex >= server.log.lastIndex;',
      replace:
        '  const committedTerm = server.log.termAt(server.commitIndex);\n  if (lastLogTerm !== committedTerm) return lastLogTerm > committedTerm;\n  return lastLogIndex >= server.commitIndex;',
    },
  ],
};
