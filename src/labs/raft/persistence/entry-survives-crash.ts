import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';

const ROUNDS = 6;
/** A leader gets an acknowledgement in this time, even if only heartbeats carry entries. */
const COMMIT_MS = 400;
/** An answer that has left arrives in this time. */
const ONE_WAY_MS = 3;

export const entrySurvivesCrash = defineRaftTest({
  name: 'raft/persistence/entry-survives-crash',
  title: 'after a crash, acknowledged entries survive and uncommitted ones are not applied',
  property: leaderCompleteness,
  servers: 3,
  isExtra: true,
  faults: ['the two servers that store an entry crash right after it commits; one restarts'],
  minimum: { commits: 2 * ROUNDS, elections: ROUNDS, crashes: 2 * ROUNDS, faults: { isolate: ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const [follower, lagging] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
      cluster.disconnect(lagging);
      const keeper = round % 3 === 1 ? leader : follower;
      await commitAndCrash(cluster, leader, follower, round % 3 === 2);

      // Only the server that comes back has the entry, and it must still have it.
      cluster.connect(lagging);
      cluster.restart(keeper);
      cluster.connect(keeper);
      await cluster.agree();
      cluster.restart(keeper === leader ? follower : leader);
      cluster.heal();
    }
    await cluster.agree();
  },
});

/**
 * Crashes both servers as soon as the entry is committed.
 *
 * @param inStep the follower crashes before that, in the step in which it acknowledges the entry.
 */
async function commitAndCrash(
  cluster: RaftCluster,
  leader: SimNode,
  follower: SimNode,
  inStep: boolean,
): Promise<void> {
  const started = await cluster.start(leader);
  if (inStep) {
    cluster.crashAfter(follower, 'reply', { withinMs: COMMIT_MS });
    await cluster.watch.until(() => !follower.isAlive, COMMIT_MS);
    await cluster.elapse(ONE_WAY_MS);
  } else {
    await cluster.watch.until(() => cluster.log.commandAt(started?.index ?? 0) !== undefined, COMMIT_MS);
  }
  cluster.disconnect(leader, follower);
  // Nobody else gets this one.
  await cluster.start(leader);
  cluster.crash(leader, follower);
}
