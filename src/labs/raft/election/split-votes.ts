import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { leaderElection } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 2;
/** A server that is alone stands again and again. So many of its timeouts show whether they are all the same. */
const TIMEOUTS = 3;
const TIMEOUT_MS_MAX = 3_000;
const SAME_MS = 0.5;
/** Servers that stand within this time of each other split the vote. */
const LATENCY_MS = [40, 40] as const;
/** An answer takes no longer than in the course's network. */
const SHORT_LATENCY_MS = [12, 12] as const;
/** Random timeouts end a split after a few elections, each of which may take two seconds. */
const PATIENCE = 4;
const FIRST_ELECTION_MS = 10_000;

export const splitVotes = defineRaftTest({
  name: 'raft/election/split-votes',
  title: 'a split vote does not repeat forever',
  property: leaderElection,
  servers: 3,
  isExtra: true,
  faults: [
    'slow links, so that two nearly simultaneous candidates split the vote',
    'clock speeds set so that election timeouts, unless randomized, expire together',
    'leaders disconnected',
  ],
  minimum: { faults: { partition: 2, isolate: ROUNDS } },
  async run({ cluster }) {
    cluster.partition();
    const timeoutsMs = await Promise.all(cluster.servers.map((server) => constantTimeoutMs(cluster, server)));
    const [commonMs] = timeoutsMs;
    for (const [position, server] of cluster.servers.entries()) {
      const timeoutMs = timeoutsMs[position];
      if (timeoutMs !== undefined && commonMs !== undefined) cluster.setClock(server, timeoutMs / commonMs);
    }
    cluster.changeLinks({ latencyMs: LATENCY_MS });
    cluster.heal();

    // Servers that give up a call after some 50 ms of their own never hear of a vote on these links.
    cluster.world.scheduler.scheduleTask(FIRST_ELECTION_MS, () => {
      const mayBeImpatient = cluster.watch.elections === 0 && commonMs === undefined && cluster.totalRpcs > 0;
      if (mayBeImpatient && !isBeforeEdition(2, cluster.world.variation))
        cluster.changeLinks({ latencyMs: SHORT_LATENCY_MS });
    });

    // The followers heard the leader's last heartbeat at the same moment.
    for (let round = 0; round < ROUNDS; round++) {
      const leader = await cluster.electedLeader(PATIENCE);
      cluster.disconnect(leader);
      await cluster.electedLeader(PATIENCE);
      cluster.connect(leader);
    }
    await cluster.electedLeader(PATIENCE);
  },
});

/** The election timeout of a server that reaches nobody; undefined when its timeouts differ, or when it never stands. */
async function constantTimeoutMs({ watch, world }: RaftCluster, server: SimNode): Promise<number | undefined> {
  const stoodAtMs: number[] = [];
  while (stoodAtMs.length <= TIMEOUTS) {
    const term = watch.termOf(server);
    if (!(await watch.until(() => watch.termOf(server) > term, TIMEOUT_MS_MAX))) return undefined;
    stoodAtMs.push(world.nowMs);
  }
  const timeoutsMs = stoodAtMs.slice(1).map((atMs, i) => atMs - (stoodAtMs[i] ?? 0));
  const isConstant = Math.max(...timeoutsMs) - Math.min(...timeoutsMs) < SAME_MS;
  return isConstant ? timeoutsMs[0] : undefined;
}
