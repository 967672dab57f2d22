import { RAFT } from '../../testkit/raft/contract.ts';
import type { LabRecord } from '../lab-record.ts';
import { ELECTION_MS } from './cluster.ts';
import { tests as election } from './election/course.ts';
import { tests as electionExtra } from './election/extra.ts';
import { RAFT_ENTRY } from './entry.ts';
import { FEATURES } from './features.ts';
import * as limits from './limits.ts';
import { tests as log } from './log/course.ts';
import { tests as logExtra } from './log/extra.ts';
import { raftOffer } from './offer.ts';
import { tests as persistence } from './persistence/course.ts';
import { tests as persistenceExtra } from './persistence/extra.ts';
import { RAFT_SEARCHES } from './search/search.ts';
import { tests as snapshots } from './snapshots/course.ts';
import { tests as snapshotsExtra } from './snapshots/extra.ts';

export const raft: LabRecord = {
  entries: [RAFT_ENTRY],
  contract: RAFT,
  parts: [
    { name: 'raft/election', title: 'Raft: leader election', seeds: 4 },
    { name: 'raft/log', title: 'Raft: log', seeds: 2 },
    { name: 'raft/persistence', title: 'Raft: persistence', seeds: 1 },
    { name: 'raft/snapshots', title: 'Raft: log compaction', seeds: 1 },
  ],
  tests: [election, electionExtra, log, logExtra, persistence, persistenceExtra, snapshots, snapshotsExtra],
  scenarios: {
    'raft/election': raftOffer(FEATURES.election),
    'raft/log': raftOffer(FEATURES.log),
    'raft/persistence': raftOffer(FEATURES.persistence),
    'raft/snapshots': raftOffer(FEATURES.snapshots),
  },
  searches: Object.values(RAFT_SEARCHES),
  limits: () => ({ ...limits, ELECTION_MS }),
  lemmas: async () => (await import('../../testkit/raft/lemmas/lemmas.ts')).lemmas,
};
