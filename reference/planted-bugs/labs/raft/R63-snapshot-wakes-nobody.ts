import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R63: LabBug = {
  id: 'R63',
  name: 'snapshot-wakes-nobody',
  part: 'raft/snapshots',
  bug: 'A snapshot from the leader reaches the service only with the next commit.',
  rule: 'Figure 13, receiver 8: reset the state machine using the snapshot',
  scenario: 'raft/snapshots/vote-after-snapshot',
  expected: ['followers catch up'],
  patches: [
    {
      file: 'raft/install-snapshot.ts',
      find: '  void applyCommitted(server);\n',
      replace: '',
    },
  ],
};
