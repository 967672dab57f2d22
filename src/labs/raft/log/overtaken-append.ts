import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { deliverAgain } from '../../search/stale-requests.ts';
import { nextMessage } from '../../servers/next-message.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';
import { overtakeByChance } from './overtaken-append-until-3.ts';

const ROUNDS = 4;
const ENTRIES = 3;
/** A leader sends an entry in this time, even if only heartbeats carry entries. */
const SEND_MS = 2_000;
/** A request that has left arrives in this time. */
const IN_FLIGHT_MS = 5;

export const overtakenAppend = defineRaftTest({
  name: 'raft/log/overtaken-append',
  title: 'a delayed AppendEntries does not truncate the log',
  property: leaderCompleteness,
  servers: 3,
  isExtra: true,
  edition: 4,
  faults: [
    'the leader disconnected right after committing entries with one follower',
    'an earlier AppendEntries delivered to that follower again',
  ],
  minimum: { commits: ROUNDS * ENTRIES, elections: ROUNDS, faults: { isolate: 2 * ROUNDS } },
  async run({ cluster }) {
    if (isBeforeEdition(4, cluster.world.variation)) return overtakeByChance(cluster);
    for (let round = 0; round < ROUNDS; round++) await overtake(cluster, round % 2 === 1);
  },
});

/** @param isHeartbeat is the delayed request one without new entries? */
async function overtake(cluster: RaftCluster, isHeartbeat: boolean): Promise<void> {
  const { world } = cluster;
  await cluster.agree();
  const leader = await cluster.electedLeader();
  const [follower, absent] = cluster.others(leader) as [SimNode, SimNode];
  cluster.disconnect(absent);
  const command = cluster.freshCommand();
  const sent = nextMessage(world, 'onSend', {
    matches: ({ from, to, args }) => from === leader && to === follower && (isHeartbeat || args.includes(command)),
    withinMs: SEND_MS,
  });
  if (!isHeartbeat) await cluster.start(leader, command);
  const rpc = await sent;
  const sentAtMs = world.nowMs;
  await cluster.commitAt(leader, ENTRIES);

  // The entries are committed, and only one of the two servers that are left has them. No heartbeat can repair its log.
  cluster.disconnect(leader);
  await cluster.elapse(IN_FLIGHT_MS);
  if (rpc !== undefined) deliverAgain(cluster, { rpc, sentAtMs });
  cluster.connect(absent);
  await cluster.agree();
  cluster.connect(leader);
}
