import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R65: LabBug = {
  id: 'R65',
  name: 'half-of-the-votes',
  part: 'raft/election',
  bug: 'Half of the servers count as a majority.',
  rule: 'Raft §5.2: a candidate needs votes from a majority of the servers',
  scenario: 'raft/election/one-voter',
  expected: ['leader needs a majority'],
  patches: [
    {
      file: 'raft/server.ts',
      find: 'count > this.peers.length / 2',
      replace: 'count >= this.peers.length / 2',
    },
  ],
};
