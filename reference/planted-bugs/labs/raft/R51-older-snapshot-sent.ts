import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R51: LabBug = {
  id: 'R51',
  name: 'older-snapshot-sent',
  part: 'raft/snapshots',
  bug: 'A leader sends the last snapshot that its own service made, although it has received a later one.',
  rule: 'Figure 13, InstallSnapshot: data is the snapshot that ends at lastIncludedIndex',
  scenario: 'raft/snapshots/longer-tail',
  expected: ['apply order', 'state machine safety'],
  patches: [
    {
      file: 'raft.ts',
      find: '  server.persistWithSnapshot(data);',
      replace: '  server.persistWithSnapshot(data);\n  server.ownSnapshot = data;',
    },
    {
      file: 'raft/server.ts',
      find: '  isApplying = false;',
      replace: "  isApplying = false;\n  ownSnapshot = '';",
    },
    {
      file: 'raft/leader.ts',
      find: '    data: server.persister.readSnapshot(),',
      replace: '    data: server.ownSnapshot || server.persister.readSnapshot(),',
    },
  ],
};
