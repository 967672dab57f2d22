import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';

const ROUNDS = 3;
const TAIL = 4;
const ELECTION_MS = 2_000;

export const longerTail = defineRaftTest({
  name: 'raft/log/longer-tail',
  title: 'a follower deletes a conflicting entry and all that follow it',
  property: leaderCompleteness,
  servers: 5,
  isExtra: true,
  faults: ['successive partitions of servers A to E: leader A and follower B; C, D and E; B, C and D; A, B and E'],
  minimum: { commits: 2 * ROUNDS, elections: ROUNDS, faults: { partition: 3 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree();
      await commitBehindTail(cluster);
      cluster.heal();
    }
    await cluster.agree();
  },
});

/**
 * Commits an entry with a server that had a longer log before. Then the server that still has the longer log asks for
 * its vote.
 */
async function commitBehindTail(cluster: RaftCluster): Promise<void> {
  // The leader and one follower get entries that nobody else has; the others elect another leader.
  const first = await cluster.electedLeader();
  const [follower, ...rest] = cluster.random.shuffled(cluster.others(first)) as [SimNode, ...SimNode[]];
  cluster.partition([first, follower], rest);
  await cluster.startMany(first, TAIL);
  await cluster.replicate();
  await cluster.watch.until(() => rest.some((server) => cluster.watch.leads(server)), ELECTION_MS);
  const second = rest.find((server) => cluster.watch.leads(server));
  if (second === undefined) return;

  // The follower's entries give way to one of the new leader's, which is committed with its help.
  const [third, absent] = rest.filter((server) => server !== second) as [SimNode, SimNode];
  cluster.partition([follower, second, third], [first], [absent]);
  const started = await cluster.start(second);
  if (!started?.isLeader) return;
  const hasCommitted = () => cluster.log.commandAt(started.index) !== undefined;
  if (!(await cluster.watch.until(hasCommitted, ELECTION_MS))) return;

  // The follower's log is shorter now, but more up-to-date than that of the first leader, which must not get its vote.
  cluster.partition([first, follower, absent], [second], [third]);
  cluster.mute(follower, absent);
  await cluster.elapse(ELECTION_MS);
  if (cluster.watch.leads(first)) await cluster.start(first);
  await cluster.replicate();
}
