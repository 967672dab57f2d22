import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K35: LabBug = {
  id: 'K35',
  name: 'kv-leader-trims',
  part: 'kvraft/snapshots',
  bug: 'Only the leader takes snapshots.',
  rule: 'Raft’s state stays near maxRaftState on every server (key/value lab)',
  scenario: 'kvraft/snapshots/snapshot-rpc',
  expected: ['the log is trimmed'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'if (!this.isLogTooLong() ||',
      replace: 'if (!this.isLeader() || !this.isLogTooLong() ||',
    },
  ],
};
