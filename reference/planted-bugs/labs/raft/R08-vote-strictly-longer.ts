import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R08: LabBug = {
  id: 'R08',
  name: 'vote-strictly-longer',
  part: 'raft/log',
  bug: 'A vote is granted only to a candidate with a longer log.',
  rule: '§5.4.1: at least as up-to-date, so an equal log is good enough',
  scenario: 'raft/log/fail-agree',
  expected: ['leader election', 'agreement'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: 'return lastLogIndex >= server.log.lastIndex;',
      replace: 'return lastLogIndex > server.log.lastIndex;',
    },
  ],
};
