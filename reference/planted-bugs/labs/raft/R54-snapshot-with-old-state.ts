import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R54: LabBug = {
  id: 'R54',
  name: 'snapshot-with-old-state',
  part: 'raft/snapshots',
  bug: 'A snapshot is saved before the log is trimmed, so the saved log still begins at the previous snapshot.',
  rule: '§7: the snapshot and the index and term of its last entry belong together',
  scenario: 'raft/snapshots/vote-after-snapshot',
  expected: ['apply order'],
  patches: [
    {
      file: 'raft.ts',
      find: '  log.discardThrough(index, log.termAt(index));\n  server.persistWithSnapshot(data);',
      replace: '  server.persistWithSnapshot(data);\n  log.discardThrough(index, log.termAt(index));',
    },
  ],
};
