import { leaderElection } from '../../../../contract/raft.ts';
import { evidence, type FinalPhase, type SimNode, TestList } from '../../../../testkit/verbs.ts';
import type { RaftCluster } from '../../../raft/cluster.ts';
import { VOLATILE_RAFT } from '../../../raft/lab.ts';

/** The test as it was in editions 9 and 10. */
export const tests = new TestList();

const LATER_TERM_ROUNDS = 2;
/**
 * A server that is cut off, and whose clock is fast, stands for election more often in this time than the others could.
 */
const CAMPAIGN_MS = 3_000;

tests.add(VOLATILE_RAFT, {
  name: 'raft/election/later-term',
  title: 'a leader or candidate steps down when an RPC reply has a higher term',
  property: leaderElection,
  hint: 'a higher term in a reply to RequestVote or AppendEntries is ignored; a rejection does not carry the receiver’s term (Figure 2, All Servers)',
  servers: 3,
  isExtra: true,
  faults: [
    'a disconnected server with a fast clock starts many elections; then, with a slow clock, it only replies to RPCs',
  ],
  minimum: { faults: { isolate: 2 * LATER_TERM_ROUNDS, mute: 2 * LATER_TERM_ROUNDS, clock: 6 * LATER_TERM_ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < LATER_TERM_ROUNDS; round++) {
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
        'no leader was elected: the candidates did not adopt the higher term of a voter that replies to them',
      );
      cluster.heal();
    }
    await cluster.electedLeader();
  },
  end: reelectDeposedLeader,
});

/** A heartbeat or a granted vote would restart the election timer of a former leader. Here it gets neither. */
async function reelectDeposedLeader(cluster: RaftCluster, phase: FinalPhase): Promise<void> {
  const SLOW_RATE = 0.02;
  const ELECTION_MS = 15_000;
  const { watch } = cluster;
  phase.stage('a leader steps down, and then reaches only one server, which replies to RPCs but sends none');
  const [voter, deposed] = await laterServer(cluster);
  const term = watch.termOf(deposed);
  // With pre-vote, a server that is alone stays in its term.
  if (watch.termOf(voter) <= term || !watch.leads(deposed)) return;
  cluster.mute(voter);
  cluster.setClock(voter, SLOW_RATE);
  if (!(await watch.until(() => !watch.leads(deposed), ELECTION_MS))) return;
  cluster.disconnect(...cluster.others(voter, deposed));
  const deposedIn = watch.termOf(deposed);
  const steppedDown = evidence('mistake', { event: cluster.world.event, node: deposed }, 'steps down as leader');
  if (await watch.until(() => watch.leads(deposed) || watch.termOf(deposed) > deposedIn, ELECTION_MS)) return;
  cluster.fail(leaderElection, {
    message: `${deposed.spec.name} started no election after it had stepped down as leader`,
    expected: `${deposed.spec.name}, which hears from no leader, starts an election within ${ELECTION_MS / 1_000} s`,
    actual: `it led in term ${term}, and has stayed in term ${deposedIn} since it stepped down`,
    hint: 'a leader that becomes a follower needs a running election timer again (Figure 2, Followers)',
    evidence: [steppedDown],
  });
}

/** Brings a follower to later terms than the others. @returns that server, which is reachable again, and the leader. */
async function laterServer(cluster: RaftCluster): Promise<[later: SimNode, leader: SimNode]> {
  const FAST_RATE = 8;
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
  /**
   * The server's clock is so slow that it does not stand again. Else its term would have grown before another server
   * reaches it.
   */
  const SLOW_RATE = 0.02;
  const ELECTION_MS = 10_000;
  const { watch } = cluster;
  const isFollowed = () =>
    cluster.connected.some((server) => watch.leads(server) && watch.termOf(server) === watch.termOf(later));
  cluster.mute(later);
  cluster.setClock(later, SLOW_RATE);
  const isHeard = await watch.until(isFollowed, ELECTION_MS);
  cluster.setClock(later, 1);
  if (isHeard) return;
  const isTermAdopted = cluster.connected.every((server) => watch.termOf(server) >= watch.termOf(later));
  cluster.fail(leaderElection, {
    message: isTermAdopted ? 'no leader was elected' : message,
    expected: `within ${ELECTION_MS / 1_000} s a leader in the term of ${later.spec.name}, which is in term ${watch.termOf(later)}`,
    actual: cluster.connected.map((server) => `${server.spec.name}: term ${watch.termOf(server)}`).join(', '),
  });
}
