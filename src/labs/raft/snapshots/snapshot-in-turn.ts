import { applyOrder } from '../../servers/properties.ts';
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

export const snapshotInTurn = defineRaftTest({
  name: 'raft/snapshots/snapshot-in-turn',
  title: 'the service receives a snapshot before the entries that follow it',
  property: applyOrder,
  servers: 3,
  takesSnapshots: true,
  isExtra: true,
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
  },
  end: snapshotBringsTerm,
});
