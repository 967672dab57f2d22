import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R11: LabBug = {
  id: 'R11',
  name: 'timer-reset-by-any-request',
  part: 'raft/log',
  bug: 'The election timer starts again at every RequestVote, granted or not.',
  rule: 'Figure 2, Followers: the timeout starts again only on AppendEntries from the current leader or when a vote is granted',
  scenario: 'raft/log/stale-campaigner',
  expected: ['leader election', 'agreement'],
  patches: [
    {
      file: 'raft/request-vote.ts',
      find: '  if (args.term > server.currentTerm) becomeFollower(server, args.term);\n  const voteGranted',
      replace:
        '  server.electionTimer.restart();\n  if (args.term > server.currentTerm) becomeFollower(server, args.term);\n  const voteGranted',
    },
  ],
};
