import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R17: LabBug = {
  id: 'R17',
  name: 'heartbeat-commits-only',
  part: 'raft/log',
  bug: 'A heartbeat commits the follower’s whole log, without checking it.',
  rule: 'Figure 2, AppendEntries, receiver 5: commit no further than the last entry that is known to agree',
  scenario: 'raft/log/rejoin',
  expected: ['state machine safety', 'apply order'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  const { log } = server;\n  if (!log.matches',
      replace:
        '  const { log } = server;\n  if (args.entries.length === 0) advanceCommitIndex(server, args.leaderCommit, log.lastIndex);\n  if (!log.matches',
    },
  ],
};
