import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { snapshotBehindService } from '../endings/snapshot-arrivals.ts';
import { leaderCompleteness } from '../properties.ts';
import { holdRounds } from '../rounds.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { delaySnapshot } from './delayed-snapshot.ts';
import { agreeUntilDue } from './snapshot-rounds.ts';

const ROUNDS = 2;
/** Entries up to the next snapshot, and behind it. */
const COVERED = 4;
const BEHIND = 5;
/** Servers do not stand while calls to them are under way. */
const SLOW_RATE = 0.1;
const HEARTBEATS_MS = 300;
/** The entries are on their way to the follower for so long that the snapshot, which is sent later, arrives right after them. */
const ENTRIES_MS = 500;
const SNAPSHOT_MS = 170;
/** The other follower’s confirmation arrives when the entries have left, and lets the leader take its snapshot. */
const CONFIRMATION_MS = 770;
const APPLIED_MS = 2_000;

export const overtakenSnapshot = defineRaftTest({
  name: 'raft/snapshots/overtaken-snapshot',
  title: 'InstallSnapshot keeps acknowledged entries that follow the snapshot',
  property: leaderCompleteness,
  hint: 'InstallSnapshot discards acknowledged entries that follow the snapshot’s last entry (Figure 13, receiver rule 6)',
  servers: 3,
  takesSnapshots: true,
  isExtra: true,
  edition: 4,
  faults: [
    'slow links, on which a snapshot arrives right after the entries that it covers',
    'messages delayed to the same effect',
    'the followers’ clocks run slow',
  ],
  minimum: {
    commits: ROUNDS * SNAPSHOT_INTERVAL,
    faults: { 'link-quality': 5 * ROUNDS, cut: 2 * ROUNDS, isolate: 2 * ROUNDS },
  },
  async run({ cluster }) {
    const hasCommitted = (index: number) =>
      cluster.watch.until(() => cluster.log.commandAt(index) !== undefined, APPLIED_MS);
    const slowDown = (from: SimNode, to: SimNode, ms: number | undefined) =>
      cluster.changeLinks({ latencyMs: ms === undefined ? undefined : [ms, ms] }, [from], [to]);
    for (let round = 0; round < ROUNDS; round++) {
      const before = await agreeUntilDue(cluster, COVERED);
      const leader = await cluster.electedLeader();
      const [follower, other] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
      for (const server of [follower, other]) cluster.setClock(server, SLOW_RATE);
      await cluster.elapse(HEARTBEATS_MS);
      await nextCall(cluster, other);

      // One follower has the entries up to the snapshot. The other one is sent all of them, before the leader knows that
      // any are committed.
      cluster.disconnect(follower);
      slowDown(other, leader, CONFIRMATION_MS);
      await cluster.startMany(leader, COVERED);
      await cluster.elapse(20);
      const letSend = cluster.cut([leader], [other]);
      await cluster.startMany(leader, BEHIND);
      slowDown(leader, follower, ENTRIES_MS);
      cluster.connect(follower);

      // The leader takes its snapshot. Its next heartbeat finds that the follower has nothing yet, so the snapshot follows.
      await hasCommitted(before + COVERED);
      slowDown(leader, follower, SNAPSHOT_MS);
      await hasCommitted(before + COVERED + BEHIND);
      await cluster.elapse(60);

      // Only the follower still has the entries behind the snapshot.
      cluster.disconnect(leader);
      letSend();
      slowDown(other, leader, undefined);
      slowDown(leader, follower, undefined);
      for (const server of [follower, other]) cluster.setClock(server, 1);
      await cluster.agree();
      cluster.connect(leader);
    }
    if (!isBeforeEdition(4, cluster.world.variation)) await holdRounds(1, () => delaySnapshot(cluster));
    // Servers that give up slow calls have committed less in the rounds.
    do await cluster.agree();
    while (cluster.log.lastIndex < ROUNDS * SNAPSHOT_INTERVAL);
  },
  end: snapshotBehindService,
});

/** Waits for the next call to a server, which is a heartbeat. */
async function nextCall(cluster: RaftCluster, server: SimNode): Promise<void> {
  const calls = cluster.rpcCount(server);
  for (let ms = 0; ms < HEARTBEATS_MS && cluster.rpcCount(server) === calls; ms += 2) await cluster.elapse(2);
}
