import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const G05: LabBug = {
  id: 'G05',
  name: 'lock-during-call',
  part: 'raft/election',
  bug: 'The mutex is held while a server waits for the reply to AppendEntries.',
  rule: '§5.1: servers issue RPCs in parallel',
  scenario: 'raft/election/re-election',
  expected: ['leader election'],
  patches: [
    {
      file: 'src/raft/replication.go',
      find: '\tok := rf.peers[peer].Call("Raft.AppendEntries", args, reply)\n\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n',
      replace:
        '\trf.mu.Lock()\n\tdefer rf.mu.Unlock()\n\tok := rf.peers[peer].Call("Raft.AppendEntries", args, reply)\n',
    },
  ],
};
