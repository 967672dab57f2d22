import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R45: LabBug = {
  id: 'R45',
  name: 'snapshot-refused-by-longer-log',
  part: 'raft/snapshots',
  bug: 'A follower ignores a snapshot if its own log is longer.',
  rule: 'Figure 13, InstallSnapshot, receiver 6 and 7: entries that follow it stay only if the log has its last entry; else the entire log is discarded',
  scenario: 'raft/snapshots/longer-tail',
  expected: ['agreement'],
  patches: [
    {
      file: 'raft/install-snapshot.ts',
      find: 'return args.lastIncludedIndex > server.commitIndex;',
      replace: 'return args.lastIncludedIndex > server.log.lastIndex;',
    },
  ],
};
