import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R07: LabBug = {
  id: 'R07',
  name: 'vote-length-only',
  part: 'raft/log',
  bug: 'Logs are compared by length alone.',
  rule: '§5.4.1: the later last term wins; only with the same last term the longer log',
  scenario: 'raft/log/rejoin',
  expected: ['state machine safety', 'leader completeness', 'apply order'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: '  if (lastLogTerm !== server.log.lastTerm) return lastLogTerm > server.log.lastTerm;\n',
      replace: '  if (lastLogTerm < 0) return false;\n',
    },
  ],
};
