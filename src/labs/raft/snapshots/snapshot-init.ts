import { defineRaftTest } from '../define-raft-test.ts';
import { firstEntriesAgain } from '../endings/first-entries.ts';
import { leaderCompleteness } from '../properties.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';

export const snapshotInit = defineRaftTest({
  name: 'raft/snapshots/snapshot-init',
  title: 'snapshot initialization after crash: the snapshot survives two restarts',
  property: leaderCompleteness,
  servers: 3,
  isUnreliable: true,
  takesSnapshots: true,
  faults: ['all servers crash twice'],
  minimum: { commits: SNAPSHOT_INTERVAL + 4, crashes: 6 },
  async run({ cluster }) {
    for (let i = 0; i < SNAPSHOT_INTERVAL + 2; i++) await cluster.agree();
    cluster.crashAll();
    cluster.restartAll();
    // With this one the servers persist what they have read from the snapshot's side of the disk.
    await cluster.agree();
    cluster.crashAll();
    cluster.restartAll();
    await cluster.agree();
  },
  end: firstEntriesAgain,
});
