import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R12: LabBug = {
  id: 'R12',
  name: 'timer-reset-by-stale-leader',
  part: 'raft/election',
  bug: 'The election timer starts again at an AppendEntries of an older term.',
  rule: 'Figure 2, Followers: only AppendEntries from the current leader count',
  scenario: 'raft/election/stale-leader',
  expected: ['leader election'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  if (args.term < server.currentTerm) return { term: server.currentTerm, success: false };\n  recogniseLeader(server, args.term);\n  const',
      replace:
        '  if (args.term < server.currentTerm) {\n    server.electionTimer.restart();\n    return { term: server.currentTerm, success: false };\n  }\n  recogniseLeader(server, args.term);\n  const',
    },
  ],
};
