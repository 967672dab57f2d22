import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const G06: LabBug = {
  id: 'G06',
  name: 'start-checks-then-acts',
  part: 'raft/log',
  bug: 'Start asks GetState whether it leads, and takes the mutex again to append.',
  rule: '§5.3: only the leader of a term creates entries of that term',
  scenario: 'raft/log/leader-again',
  expected: ['state machine safety'],
  patches: [
    {
      file: 'src/raft/raft.go',
      find: '\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif rf.role != leader ||',
      replace: '\t_, isLeader := rf.GetState()\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tif !isLeader ||',
    },
  ],
};
