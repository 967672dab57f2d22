import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R61: LabBug = {
  id: 'R61',
  name: 'no-heartbeat-while-busy',
  part: 'raft/log',
  bug: 'A leader sends no heartbeat to a follower that has yet to answer a call with entries.',
  rule: 'Figure 2, Rules for Servers, Leaders: repeat heartbeats to prevent election timeouts',
  scenario: 'raft/log/start-in-flight',
  expected: ['term stability'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: 'for (const peer of server.others) void appendEntries(server, peer, []);',
      replace:
        'for (const peer of server.others) if (!server.pacing[peer]!.isWaiting) void appendEntries(server, peer, []);',
    },
  ],
};
