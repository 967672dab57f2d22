import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R66: LabBug = {
  id: 'R66',
  name: 'half-of-the-copies',
  part: 'raft/log',
  bug: 'A leader commits an entry that half of the servers have.',
  rule: 'Raft §5.3: an entry is committed when a majority of the servers has it',
  scenario: 'raft/log/one-follower',
  expected: ['commit needs a majority'],
  patches: [
    {
      file: 'raft/leader.ts',
      find: 'server.hasMajority(holders.length + 1)',
      replace: 'holders.length + 1 >= server.peers.length / 2',
    },
  ],
};
