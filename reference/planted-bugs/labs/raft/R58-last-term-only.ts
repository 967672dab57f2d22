import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R58: LabBug = {
  id: 'R58',
  name: 'last-term-only',
  part: 'raft/log',
  bug: 'A candidate whose last entry is of the same term gets the vote, however short its log is.',
  rule: '§5.4.1: if the logs end with the same term, then whichever log is longer is more up-to-date',
  scenario: 'raft/log/stale-campaigner',
  expected: ['state machine safety', 'leader completeness'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: '  if (lastLogTerm !== server.log.lastTerm) return lastLogTerm > server.log.lastTerm;\n  return lastLogIndex >= server.log.lastIndex;',
      replace: '  return lastLogTerm >= server.log.lastTerm || lastLogIndex < 0;',
    },
  ],
};
