import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { quietAtSnapshots } from '../endings/quiet-at-snapshots.ts';
import { leaderCompleteness } from '../properties.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';

const ROUNDS = 4;
/** Every server that has applied an entry has taken the snapshot that is due by then. */
const SNAPSHOT_MS = 50;

export const voteAfterSnapshot = defineRaftTest({
  name: 'raft/snapshots/vote-after-snapshot',
  title: 'a voter with a fully compacted log rejects stale candidates, even after a restart',
  property: leaderCompleteness,
  servers: 3,
  takesSnapshots: true,
  isExtra: true,
  faults: [
    'a server restarted right after taking a snapshot',
    'an election between a server whose log is fully compacted and one that missed entries',
  ],
  minimum: { commits: 2 * ROUNDS, elections: ROUNDS, faults: { isolate: ROUNDS, partition: ROUNDS, restart: ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const [follower, stale] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];

      // One server misses the last entry, which is also the last one of a snapshot.
      cluster.disconnect(stale);
      let index = 0;
      while ((index + 1) % SNAPSHOT_INTERVAL !== 0) {
        index = await cluster.agree();
      }
      await cluster.elapse(SNAPSHOT_MS);
      cluster.restart(follower);

      // The log of the server with the snapshot is empty, and it must win all the same.
      cluster.partition([follower, stale]);
      await cluster.agree();
      cluster.connect(leader);
    }
    await cluster.agree();
  },
  end: quietAtSnapshots,
});
