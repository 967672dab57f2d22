import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R32: LabBug = {
  id: 'R32',
  name: 'snapshot-rollback',
  part: 'raft/snapshots',
  bug: 'An older snapshot is accepted.',
  rule: 'Figure 13 and lecture 7: a snapshot that covers less than what is committed here is ignored',
  scenario: 'raft/snapshots/late-snapshots',
  expected: ['apply order', 'state machine safety', 'snapshot delivery'],
  patches: [
    {
      file: 'raft/install-snapshot.ts',
      find: 'return args.lastIncludedIndex > server.commitIndex;',
      replace: 'return args.lastIncludedIndex > 0;',
    },
    {
      file: 'raft/install-snapshot.ts',
      find: '  if (!log.matches(index, term) && index <= log.lastIndex) log.truncateFrom(index);\n  log.discardThrough(index, term);',
      replace:
        '  if (index <= log.lastIncludedIndex) return;\n  if (!log.matches(index, term) && index <= log.lastIndex) log.truncateFrom(index);\n  log.discardThrough(index, term);',
    },
  ],
};
