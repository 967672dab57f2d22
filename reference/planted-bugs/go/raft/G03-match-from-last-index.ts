import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';
import { R22 } from '../../labs/raft/R22-match-from-last-index.ts';

export const G03: LabBug = {
  ...R22,
  id: 'G03',
  patches: [
    {
      file: 'src/raft/replication.go',
      find: '\t\trf.recordMatch(peer, args.PrevLogIndex+len(args.Entries))\n',
      replace: '\t\trf.recordMatch(peer, rf.log.lastIndex())\n',
    },
  ],
};
