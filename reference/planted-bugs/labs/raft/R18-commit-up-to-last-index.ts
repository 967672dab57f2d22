import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R18: LabBug = {
  id: 'R18',
  name: 'commit-up-to-last-index',
  part: 'raft/log',
  bug: 'A follower commits up to the end of its own log, not up to the last entry of the call.',
  rule: 'Figure 2, AppendEntries, receiver 5: min(leaderCommit, index of last new entry)',
  scenario: 'raft/log/late-heartbeat',
  expected: ['state machine safety', 'apply order'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: 'advanceCommitIndex(server, args.leaderCommit, args.prevLogIndex + args.entries.length);',
      replace: 'advanceCommitIndex(server, args.leaderCommit, log.lastIndex);',
    },
  ],
};
