import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const K27: LabBug = {
  id: 'K27',
  name: 'kv-never-trims',
  part: 'kvraft/snapshots',
  bug: 'The server compares maxRaftState with the size of the snapshot, not of Raft’s state.',
  rule: 'Raft’s state stays near maxRaftState (key/value lab)',
  scenario: 'kvraft/snapshots/snapshot-rpc',
  expected: ['the log is trimmed'],
  patches: [
    {
      file: 'rsm/replicated-state-machine.ts',
      find: 'this.persister.stateSize() >= this.maxRaftState',
      replace: 'this.persister.snapshotSize() >= this.maxRaftState',
    },
  ],
};
