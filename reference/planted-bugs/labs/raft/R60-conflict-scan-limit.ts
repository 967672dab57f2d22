import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R60: LabBug = {
  id: 'R60',
  name: 'conflict-scan-limit',
  part: 'raft/log',
  bug: 'A follower looks for the beginning of a conflict in its last 64 entries only, and the leader goes where it says.',
  rule: 'Figure 2, Rules for Servers, Leaders: after a refusal, decrement nextIndex and retry',
  scenario: 'raft/log/late-heartbeat',
  expected: ['agreement'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: 'xIndex: log.firstIndexOfTermAt(prevLogIndex),',
      replace: 'xIndex: Math.max(log.firstIndexOfTermAt(prevLogIndex), log.lastIndex - 64),',
    },
    {
      file: 'raft/leader.ts',
      find: 'return lastOfTerm === undefined ? xIndex : lastOfTerm + 1;',
      replace: 'return Math.min(Math.max(xIndex, (lastOfTerm ?? 0) + 1), server.log.lastIndex + 1);',
    },
  ],
};
