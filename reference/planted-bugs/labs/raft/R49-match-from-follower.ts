import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R49: LabBug = {
  id: 'R49',
  name: 'match-from-follower',
  part: 'raft/log',
  bug: 'A follower answers with the length of its log, and the leader uses it as matchIndex.',
  rule: 'Figure 2, Leaders: matchIndex is the highest entry known to be replicated: prevLogIndex + entries of the call',
  scenario: 'raft/log/start-in-flight',
  expected: ['state machine safety', 'commit needs a majority', 'leader completeness'],
  patches: [
    {
      file: 'raft/append-entries.ts',
      find: '  return { term: server.currentTerm, success: true };',
      replace: '  return { term: server.currentTerm, success: true, xLen: log.lastIndex };',
    },
    {
      file: 'raft/leader.ts',
      find: '    recordMatch(server, peer, args.prevLogIndex + args.entries.length);',
      replace: '    recordMatch(server, peer, Math.min(reply.xLen ?? 0, server.log.lastIndex));',
    },
  ],
};
