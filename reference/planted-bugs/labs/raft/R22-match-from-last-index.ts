import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R22: LabBug = {
  id: 'R22',
  name: 'match-from-last-index',
  part: 'raft/log',
  bug: 'The leader counts a reply as confirming its whole log, not only the entries that it sent.',
  rule: 'Figure 2, Leaders: matchIndex is what the follower was sent: prevLogIndex + entries',
  scenario: 'raft/log/start-in-flight',
  expected: ['state machine safety', 'commit needs a majority', 'leader completeness'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '    recordMatch(server, peer, args.prevLogIndex + args.entries.length);',
      replace: '    recordMatch(server, peer, server.log.lastIndex);',
    },
  ],
};
