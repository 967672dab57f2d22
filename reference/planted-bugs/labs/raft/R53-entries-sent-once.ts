import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R53: LabBug = {
  id: 'R53',
  name: 'entries-sent-once',
  part: 'raft/log',
  bug: 'Entries are sent when a command is started. Heartbeats are empty, and a call that failed is not repeated.',
  rule: '§5.3: the leader retries AppendEntries RPCs indefinitely, until all followers store all log entries',
  scenario: 'raft/log/dead-peer',
  expected: ['agreement'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: '    server.nextIndex[peer] = nextIndexAfterConflict(server, args, reply);\n  }\n  catchUp(server, peer);',
      replace:
        '    server.nextIndex[peer] = nextIndexAfterConflict(server, args, reply);\n    catchUp(server, peer);\n  }',
    },
  ],
};
