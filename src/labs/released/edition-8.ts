import { leaderElection } from '../../contract/raft.ts';
import { freshReads } from '../../contract/services.ts';
import { key2shard } from '../../sdk/shardkv.ts';
import { type SimNode, TestList, within } from '../../testkit/verbs.ts';
import type { RaftCluster } from '../raft/cluster.ts';
import { VOLATILE_RAFT } from '../raft/lab.ts';
import type { Gid } from '../shardkv/cluster.ts';
import { SHARDKV } from '../shardkv/lab.ts';

/** The tests that changed in edition 9, as they were before. */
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
});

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

const OLD_OWNER_ROUNDS = 4;
const KEY = '5';
/** Groups take a configuration in this time. Until then the old owner is right to serve the shard. */
const CONFIG_MS = 250;
/** A shard comes in this time. A group that gives up its calls sooner than they are answered has to wait for quick links. */
const ARRIVAL_MS = 2_500;

tests.add(SHARDKV, {
  name: 'shardkv/old-owner',
  title: 'a client with an old configuration gets no stale reads from a shard’s previous owner',
  property: freshReads,
  hint: 'the old owner still answers gets after it has applied the configuration that gives the shard away',
  isExtra: true,
  faults: ['slow links from a shard’s new owner to its old owner'],
  minimum: { operations: 4 * OLD_OWNER_ROUNDS + 1, faults: { 'link-quality': 2 * OLD_OWNER_ROUNDS } },
  async run({ cluster }) {
    /** The old owner hears from the new one this late, whether the shard is pushed or pulled. */
    const LATE_MS = [450, 450] as const;
    const { world } = cluster;
    await cluster.join(100, 101);
    const [writer, reader] = [cluster.newClerk(), cluster.newClerk()];
    await cluster.move(key2shard(KEY), 100);
    await cluster.soon(writer.put(KEY, 'first'));

    for (let round = 0; round < OLD_OWNER_ROUNDS; round++) {
      const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
      const [giver, taker] = [cluster.group(from).servers, cluster.group(to).servers];
      // The reader learns where the shard is, and hears of nothing else until it reads again.
      await cluster.soon(reader.get(KEY));
      cluster.changeLinks({ latencyMs: LATE_MS }, taker, giver);
      await cluster.move(key2shard(KEY), to);
      await cluster.elapse(CONFIG_MS);
      const write = writer.put(KEY, `round ${round}`);
      await within(world, ARRIVAL_MS, write);
      const read = reader.get(KEY);
      await within(world, ARRIVAL_MS, read);
      cluster.changeLinks({ latencyMs: undefined }, taker, giver);
      await cluster.soon(Promise.all([write, read]));
      // This get shows that the write was not lost.
      await cluster.soon(writer.get(KEY));
    }
  },
});
