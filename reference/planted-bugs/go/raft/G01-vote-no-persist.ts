import type { LabBug } from '../../../../src/selfcheck/planted-bug.ts';
import { R02 } from '../../labs/raft/R02-vote-no-persist.ts';

export const G01: LabBug = {
  ...R02,
  id: 'G01',
  patches: [
    {
      file: 'src/raft/election.go',
      find: '\t\trf.votedFor = args.CandidateId\n\t\trf.persist()\n',
      replace: '\t\trf.votedFor = args.CandidateId\n',
    },
  ],
};
