import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { leaderElection } from '../../servers/properties.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';

const ROUNDS = 2;
/**
 * A server that is cut off, and whose clock is fast, stands for election more often in this time than the others could.
 */
const CAMPAIGN_MS = 3_000;
const FAST_RATE = 8;
/**
 * The server's clock is so slow that it does not stand again. Else its term would have grown before another server
 * reaches it.
 */
const SLOW_RATE = 0.02;
const ELECTION_MS = 10_000;

export const laterTerm = defineRaftTest({
  name: 'raft/election/later-term',
  title: 'a leader or candidate steps down when an RPC reply has a higher term',
  property: leaderElection,
  hint: 'a higher term in a reply to RequestVote or AppendEntries is ignored; a rejection does not carry the receiver’s term (Figure 2, All Servers)',
  servers: 3,
  isExtra: true,
  faults: [
    'a disconnected server with a fast clock starts many elections; then, with a slow clock, it only replies to RPCs',
  ],
  minimum: { faults: { isolate: 2 * ROUNDS, mute: 2 * ROUNDS, clock: 6 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      // The leader gets answers from a later term. There must be a new leader, which the server follows.
      const [later] = await laterServer(cluster);
      await expectOneTerm(cluster, later, 'a leader did not step down after a reply with a higher term');
      cluster.connect(later);

      // No candidate can win without the vote of the server in the later term.
      const [voter, leader] = await laterServer(cluster);
      cluster.disconnect(leader);
      await expectOneTerm(
        cluster,
        voter,
        'no leader was elected: the candidates did not adopt the higher term in a voter’s replies',
      );
      cluster.heal();
    }
    await cluster.electedLeader();
  },
});

/** Brings a follower to later terms than the others. @returns that server, which is reachable again, and the leader. */
async function laterServer(cluster: RaftCluster): Promise<[later: SimNode, leader: SimNode]> {
  const leader = await cluster.electedLeader();
  const later = cluster.random.pick(cluster.others(leader));
  cluster.disconnect(later);
  cluster.setClock(later, FAST_RATE);
  await cluster.elapse(CAMPAIGN_MS);
  cluster.connect(later);
  return [later, leader];
}

/** Lets the server answer only, and waits until another one leads in its term. */
async function expectOneTerm(cluster: RaftCluster, later: SimNode, message: string): Promise<void> {
  const { watch } = cluster;
  const isFollowed = () =>
    cluster.connected.some((server) => watch.leads(server) && watch.termOf(server) === watch.termOf(later));
  cluster.mute(later);
  cluster.setClock(later, SLOW_RATE);
  const isHeard = await watch.until(isFollowed, ELECTION_MS);
  cluster.setClock(later, 1);
  if (isHeard) return;
  cluster.fail(leaderElection, {
    message,
    expected: `within ${ELECTION_MS / 1_000} s a leader in the term of ${later.spec.name}, which is in term ${watch.termOf(later)}`,
    actual: cluster.connected.map((server) => `${server.spec.name}: term ${watch.termOf(server)}`).join(', '),
  });
}
