import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const R52: LabBug = {
  id: 'R52',
  name: 'snapshot-drops-tail',
  part: 'raft/snapshots',
  bug: 'A snapshot from the leader replaces the whole log, including acknowledged entries behind it.',
  rule: 'Figure 13, InstallSnapshot, receiver 6: if the log has the snapshot’s last entry, retain the entries that follow it',
  scenario: 'raft/snapshots/overtaken-snapshot',
  expected: ['state machine safety', 'leader completeness', 'commit needs a majority'],
  patches: [
    {
      file: 'raft/install-snapshot.ts',
      find: '  if (!log.matches(index, term) && index <= log.lastIndex) log.truncateFrom(index);',
      replace: '  if (index <= log.lastIndex) log.truncateFrom(index);',
    },
  ],
};
