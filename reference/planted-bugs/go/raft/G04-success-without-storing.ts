import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';

export const G04: LabBug = {
  id: 'G04',
  name: 'success-without-storing',
  part: 'raft/log',
  bug: 'If a follower’s log is long enough, the follower confirms new entries without comparing them.',
  rule: 'Figure 2, AppendEntries, receiver 3 and 4: an entry is there only if index and term agree',
  scenario: 'raft/log/longer-tail',
  expected: ['state machine safety', 'leader completeness', 'apply order'],
  patches: [
    {
      file: 'src/raft/replication.go',
      find: '\tfor i, entry := range entries {\n',
      replace:
        '\tif index+len(entries)-1 <= rf.log.lastIndex() {\n\t\treturn\n\t}\n\tfor i, entry := range entries {\n',
    },
  ],
};
