import { isBeforeEdition } from '../../lab-test/edition.ts';
import { nextMessage } from '../../servers/next-message.ts';
import { applyOrder } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { snapshotBringsTerm } from '../endings/snapshot-arrivals.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { startMany } from './snapshot-rounds.ts';

const ROUNDS = 8;
/** In odd rounds the service is this slow. It is still at entries that the snapshot covers when the snapshot comes. */
const SLOW_MS = 20;
const COMMANDS = (3 * SNAPSHOT_INTERVAL) / 2;
/** Servers are so near that the entries behind a snapshot arrive before anything but the snapshot could happen. */
const LATENCY_MS = [0.05, 0.1] as const;
/** A follower that was disconnected forces an election first. */
const INSTALL_MS = 10_000;

export const snapshotInTurn = defineRaftTest({
  name: 'raft/snapshots/snapshot-in-turn',
  title: 'the service receives a snapshot before the entries that follow it',
  property: applyOrder,
  servers: 3,
  takesSnapshots: true,
  isExtra: true,
  edition: 4,
  faults: ['a server disconnected while the others take snapshots', 'the service is slow to receive applied entries'],
  minimum: { commits: ROUNDS * 2 * COMMANDS, snapshotsInstalled: ROUNDS / 2, faults: { isolate: ROUNDS } },
  async run({ cluster }) {
    cluster.changeLinks({ latencyMs: LATENCY_MS });
    await cluster.agree();
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader();
      const follower = cluster.random.pick(cluster.others(leader));
      if (round % 2 === 1) cluster.service.takesMs.set(follower, SLOW_MS);
      await startMany(cluster, COMMANDS);
      await cluster.agree({ servers: 2 });

      cluster.disconnect(follower);
      await startMany(cluster, COMMANDS);
      await cluster.agree();

      cluster.connect(follower);
      await startMany(cluster, COMMANDS);
      await cluster.agree();
      cluster.service.takesMs.delete(follower);
    }
    await cluster.agree();
    if (!isBeforeEdition(4, cluster.world.variation)) await installWhileBusy(cluster);
  },
  end: snapshotBringsTerm,
});

/** A snapshot arrives while the follower's service is at the first of several committed entries. */
async function installWhileBusy(cluster: RaftCluster): Promise<void> {
  const leader = await cluster.currentLeader();
  const follower = cluster.next(leader);
  const release = cluster.service.hold(follower);
  await cluster.commitAt(leader, SNAPSHOT_INTERVAL / 2);
  await cluster.replicate();
  cluster.disconnect(follower);
  await startMany(cluster, COMMANDS);
  await cluster.agree();

  const { snapshot } = follower.disk;
  cluster.connect(follower);
  await nextMessage(cluster.world, 'onReply', {
    matches: ({ to }) => to === follower && follower.disk.snapshot !== snapshot,
    withinMs: INSTALL_MS,
  });
  release();
  await cluster.agree();
}
