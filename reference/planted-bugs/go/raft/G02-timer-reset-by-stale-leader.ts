import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';
import { R12 } from '../../labs/raft/R12-timer-reset-by-stale-leader.ts';

export const G02: LabBug = {
  ...R12,
  id: 'G02',
  patches: [
    {
      file: 'src/raft/replication.go',
      find: '\tif term < rf.currentTerm {\n\t\treturn false\n\t}\n\trf.becomeFollower(term)\n\trf.resetElectionTimer()\n',
      replace:
        '\trf.resetElectionTimer()\n\tif term < rf.currentTerm {\n\t\treturn false\n\t}\n\trf.becomeFollower(term)\n',
    },
  ],
};
