import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { agreement } from '../properties.ts';
import { holdRounds } from '../rounds.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { agreeUntilDue } from './snapshot-rounds.ts';

/** Entries that are never committed. They are more than the others commit meanwhile. */
const TAIL = 40;
/** Commands before the next snapshot is due, of which there are enough left for the rest of the test. */
const BEFORE_DUE = SNAPSHOT_INTERVAL - 2;
const ELECTION_MS = 10_000;

export const longerTailThanSnapshot = defineRaftTest({
  name: 'raft/snapshots/longer-tail',
  title: 'a server with many stale entries installs a snapshot, and sends it on as leader',
  property: agreement,
  hint: 'a follower ignores a snapshot because its log is longer, although those entries are uncommitted and conflict with it (Figure 13, receiver rules 6 and 7)',
  servers: 5,
  takesSnapshots: true,
  isExtra: true,
  faults: [
    'a leader disconnected with uncommitted entries that extend past the snapshot that the other servers then take',
    'a follower disconnected until the old leader has installed a snapshot',
  ],
  minimum: { commits: 2 * SNAPSHOT_INTERVAL, snapshotsInstalled: 1, faults: { isolate: 2, mute: 4 } },
  async run({ cluster }) {
    await holdRounds(1, async () => {
      await cluster.startMany(await cluster.electedLeader(), SNAPSHOT_INTERVAL);
      await agreeUntilDue(cluster, BEFORE_DUE);
      const leader = await cluster.electedLeader();
      const lagging = cluster.random.pick(cluster.others(leader)) as SimNode;
      cluster.disconnect(leader, lagging);
      await cluster.startMany(leader, TAIL);
      await cluster.startMany(await cluster.electedLeader(), 2 * SNAPSHOT_INTERVAL);
      await agreeUntilDue(cluster, BEFORE_DUE);
      cluster.connect(leader);
      await cluster.agree();

      // It leads before it has taken a snapshot of its own again, and the lagging server needs one. Nobody else stands.
      cluster.connect(lagging);
      cluster.mute(...cluster.others(leader));
      const leads = await cluster.watch.until(() => cluster.watch.leads(leader), ELECTION_MS);
      if (leads) await cluster.agree();
      cluster.heal();
      await cluster.agree();
      return leads;
    });
  },
});
