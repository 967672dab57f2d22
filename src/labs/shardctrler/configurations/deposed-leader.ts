import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { background } from '../../lab-test/background.ts';
import type { CtrlerCluster } from '../cluster.ts';
import type { Groups } from '../config-rules.ts';
import { defineShardCtrlerTest } from '../define-shardctrler-test.ts';
import { administration } from '../properties.ts';

/** The other two servers elect a leader in this time. */
const ELECTION_MS = 2_500;
const ARRIVAL_MS = 300;
const HEARTBEATS_MS = 250;

export const deposedLeader = defineShardCtrlerTest({
  name: 'shardctrler/deposed-leader',
  title: 'a Join at a deposed leader takes effect once, even if its log entry is overwritten',
  property: administration,
  isExtra: true,
  faults: ['leader partitioned with a pending join, and reconnected once there is a new leader'],
  minimum: { configs: 9, faults: { isolate: 2, mute: 5 } },
  async run({ cluster, admin }) {
    await admin.join({ 1: ['1a'] });
    // Nobody else changes or asks anything. The new term alone must tell the old leader that it has lost the join.
    await joinAtDeposedLeader(cluster, { 2: ['2a'] }, () => cluster.elapse(ELECTION_MS));
    await admin.review(1, { ...admin.latest.groups, 2: ['2a'] });

    // Other changes have been committed at the index that the join gets, and behind it.
    await joinAtDeposedLeader(cluster, { 3: ['3a'] }, async (leader) => {
      cluster.limit(admin.clerk, cluster.others(leader));
      for (let gid = 4; gid < 10; gid++) await admin.join({ [gid]: [`${gid}a`] });
      cluster.limit(admin.clerk, cluster.servers);
    });
    await admin.review(1, { ...admin.latest.groups, 3: ['3a'] });
  },
});

/**
 * Sends a join to a leader that is cut off, and reunites it with the others.
 *
 * @param meanwhile is called while the leader is cut off, before it gets the join.
 */
async function joinAtDeposedLeader(
  cluster: CtrlerCluster,
  groups: Groups,
  meanwhile: (leader: SimNode) => Promise<void>,
): Promise<void> {
  const leader = await cluster.currentLeader();
  const clerk = cluster.newClerk();
  cluster.limit(clerk, [leader]);
  cluster.disconnect(leader);
  await meanwhile(leader);
  const join = background(clerk.join(groups));
  await cluster.elapse(ARRIVAL_MS);

  // The old leader must hear of the new one from its entries, not from a reply to a call of its own.
  cluster.heal();
  cluster.mute(leader);
  await cluster.elapse(HEARTBEATS_MS);
  cluster.heal();
  cluster.limit(clerk, cluster.servers);
  await join;
}
