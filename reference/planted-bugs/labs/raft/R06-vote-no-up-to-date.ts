import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R06: LabBug = {
  id: 'R06',
  name: 'vote-no-up-to-date',
  part: 'raft/log',
  bug: 'A vote is granted whatever the candidate’s log holds.',
  rule: 'Figure 2, RequestVote, receiver 2, and §5.4.1: the candidate’s log must be at least as up-to-date',
  scenario: 'raft/log/stale-campaigner',
  expected: ['state machine safety', 'leader completeness', 'apply order'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: '  if (lastLogTerm !== server.log.lastTerm) return lastLogTerm > server.log.lastTerm;\n  return lastLogIndex >= server.log.lastIndex;',
      replace: '  return lastLogIndex >= 0 && lastLogTerm >= 0 && server.log.lastIndex >= 0;',
    },
  ],
};
