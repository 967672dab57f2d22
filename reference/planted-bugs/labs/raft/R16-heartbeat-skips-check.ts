import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R16: LabBug = {
  id: 'R16',
  name: 'heartbeat-skips-check',
  part: 'raft/log',
  bug: 'An AppendEntries without entries always succeeds and commits the follower’s whole log, whatever is at prevLogIndex.',
  rule: 'Figure 2, AppendEntries, receiver 2: reply false if the log has no entry at prevLogIndex with prevLogTerm',
  scenario: 'raft/log/rejoin',
  expected: ['state machine safety', 'apply order', 'agreement'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  if (!log.matches(args.prevLogIndex, args.prevLogTerm)) {',
      replace:
        '  if (args.entries.length === 0) {\n    advanceCommitIndex(server, args.leaderCommit, log.lastIndex);\n    return { term: server.currentTerm, success: true };\n  }\n  if (!log.matches(args.prevLogIndex, args.prevLogTerm)) {',
    },
    {
      file: 'raft/leader.ts',
      find: '    recordMatch(server, peer, args.prevLogIndex + args.entries.length);',
      replace:
        '    if (args.entries.length > 0) recordMatch(server, peer, args.prevLogIndex + args.entries.length);\n    else if (server.log.lastIndex > server.matchIndex[peer]!) server.nextIndex[peer] = Math.max(server.matchIndex[peer]! + 1, server.log.lastIncludedIndex + 1);',
    },
  ],
};
