import { RAFT } from '../../contract/raft.ts';
import type { LabRecord } from '../lab-record.ts';
import { AGREEMENT_MS, ELECTION_MS, PATIENCE_MS } from './cluster.ts';
import { tests as electionCourse } from './election/course.ts';
import { tests as electionExtra } from './election/extra.ts';
import { RAFT_ENTRY } from './entry.ts';
import * as limits from './limits.ts';
import { tests as logCourse } from './log/course.ts';
import { tests as logExtra } from './log/extra.ts';
import { tests as persistenceCourse } from './persistence/course.ts';
import { tests as persistenceExtra } from './persistence/extra.ts';
import { RAFT_SEARCHES } from './search/search.ts';
import { SNAPSHOT_INTERVAL } from './snapshot-service.ts';
import { tests as snapshotsCourse } from './snapshots/course.ts';
import { tests as snapshotsExtra } from './snapshots/extra.ts';
import { COMMAND_CHARS, STATE_LIMIT_BYTES } from './snapshots/snapshot-rounds.ts';

export const raft: LabRecord = {
  entries: [RAFT_ENTRY],
  contracts: [RAFT],
  parts: [
    { name: 'raft/election', title: 'Raft: leader election', seeds: 4 },
    { name: 'raft/log', title: 'Raft: log', seeds: 2 },
    { name: 'raft/persistence', title: 'Raft: persistence', seeds: 1 },
    { name: 'raft/snapshots', title: 'Raft: log compaction', seeds: 1 },
  ],
  tests: [
    electionCourse,
    electionExtra,
    logCourse,
    logExtra,
    persistenceCourse,
    persistenceExtra,
    snapshotsCourse,
    snapshotsExtra,
  ],
  searches: RAFT_SEARCHES,
  limits: () => ({
    ...limits,
    ELECTION_MS,
    AGREEMENT_MS,
    PATIENCE_MS,
    SNAPSHOT_INTERVAL,
    COMMAND_CHARS,
    STATE_LIMIT_BYTES,
  }),
};
