import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R35: LabBug = {
  id: 'R35',
  name: 'snapshot-not-persisted',
  part: 'raft/snapshots',
  bug: 'A follower accepts a snapshot and trims its log, but does not save the snapshot.',
  rule: 'Figure 13, receiver 5: save the snapshot file; state and snapshot are saved together',
  scenario: 'raft/snapshots/snapshot-install-crash',
  expected: [
    'apply order',
    'durability',
    'leader completeness',
    'state machine safety',
    'snapshot delivery',
    'agreement',
    'log compaction',
  ],
  patches: [
    {
      file: 'raft/install-snapshot.ts',
      find: '  server.persistWithSnapshot(data);\n',
      replace: '  server.persist();\n',
    },
    {
      file: 'raft.ts',
      find: '  server.persistWithSnapshot(data);',
      replace:
        "  server.persister.save(JSON.stringify({ ...JSON.parse(server.persister.readState() || '{}') }), server.persister.readSnapshot());\n  server.persist();\n  void data;",
    },
  ],
};
