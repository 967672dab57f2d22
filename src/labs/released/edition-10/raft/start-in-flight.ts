import { commitNeedsMajority, termStability } from '../../../../contract/raft.ts';
import { type FinalPhase, PropertyViolated, TestList } from '../../../../testkit/verbs.ts';
import { HEARTBEATS_HINT, type RaftCluster } from '../../../raft/cluster.ts';
import { PATIENTLY } from '../../../raft/final-phases/expect-caught-up.ts';
import { VOLATILE_RAFT } from '../../../raft/lab.ts';

/** A test that changed in edition 11, as it was before. */
export const tests = new TestList();

const START_IN_FLIGHT_ROUNDS = 4;
/** For servers that give up an RPC after a tenth of a second of their own: on slower links they would never agree. */
const FASTER_ONE_WAY_MS = 20;
const HEARTBEATS_MS = 300;

tests.add(VOLATILE_RAFT, {
  name: 'raft/log/start-in-flight',
  title: 'matchIndex advances only over the entries that were sent',
  property: commitNeedsMajority,
  servers: 3,
  isExtra: true,
  faults: [
    'slow links',
    'one-way partition: the leader receives replies, but its requests are lost',
    'a follower with a longer log, left from its time as a disconnected leader',
  ],
  minimum: {
    commits: START_IN_FLIGHT_ROUNDS,
    elections: START_IN_FLIGHT_ROUNDS,
    faults: { cut: 2 * START_IN_FLIGHT_ROUNDS, isolate: START_IN_FLIGHT_ROUNDS },
  },
  async run({ cluster }) {
    /** Entries of a deposed leader that nobody else has. */
    const TAIL = 3;
    /** On slow links two servers that stand within a round trip of each other split the vote, and long timeouts add up. */
    const PATIENCE = 4;
    const oneWayMs = await slowestLinks(cluster);
    for (let round = 0; round < START_IN_FLIGHT_ROUNDS; round++) {
      const leader = await cluster.electedLeader(PATIENCE);

      // In even rounds a first command reaches the others. The second is started on the way, and nobody else ever hears
      // of it.
      if (round % 2 === 0) await cluster.start(leader);
      await cluster.elapse(2);
      const letSend = cluster.cut([leader], cluster.others(leader));
      const unheard = await cluster.start(leader);
      await cluster.elapse(3 * oneWayMs);
      if (unheard?.isLeader)
        cluster.expectNotApplied(commitNeedsMajority, unheard.index, 'although only the leader can have it');

      // The next leader has no command yet, so its log agrees with the beginning of this one's.
      cluster.disconnect(leader);
      letSend();
      await cluster.startMany(leader, TAIL);
      await cluster.electedLeader(PATIENCE);
      if (round % 2 === 1) await cluster.agree();
      cluster.connect(leader);
      await cluster.elapse(HEARTBEATS_MS);
    }
    await cluster.agree();
  },
  end: lateAnswers,
});

/** Slows the links down as far as the servers can still agree. @returns how long a message takes. */
async function slowestLinks(cluster: RaftCluster): Promise<number> {
  const ONE_WAY_MS = 50;
  cluster.changeLinks({ latencyMs: [ONE_WAY_MS, ONE_WAY_MS] });
  try {
    await cluster.agree();
    return ONE_WAY_MS;
  } catch (error) {
    if (!(error instanceof PropertyViolated)) throw error;
    cluster.changeLinks({ latencyMs: [FASTER_ONE_WAY_MS, FASTER_ONE_WAY_MS] });
    await cluster.agree();
    return FASTER_ONE_WAY_MS;
  }
}

/**
 * The answers of one follower are late, and the leader's calls reach it at once. The follower has no reason to stand for
 * election, unless the leader sends it nothing while it waits. One such election may be chance.
 */
async function lateAnswers(cluster: RaftCluster, phase: FinalPhase): Promise<void> {
  const ROUNDS = 2;
  /** The course's network holds answers back for up to 2.2 s. */
  const LATE_MS = [2_000, 2_200] as const;
  for (let round = 1; round <= ROUNDS; round++) {
    const lateMs = phase.draw('distanceMs', LATE_MS);
    phase.stage(`one follower’s replies to the leader take ${lateMs} ms`);
    await cluster.agree(PATIENTLY);
    const leader = await cluster.electedLeader();
    const follower = cluster.random.pick(cluster.others(leader));
    const term = cluster.watch.roleOf(follower)?.term;
    cluster.changeLinks({ latencyMs: [lateMs, lateMs] }, [follower], [leader]);
    await cluster.start(leader);
    const hasStood = await cluster.watch.until(() => cluster.watch.roleOf(follower)?.term !== term, lateMs);
    cluster.changeLinks({ latencyMs: undefined }, [follower], [leader]);
    if (!hasStood) return;
    if (round === ROUNDS) {
      cluster.fail(termStability, {
        message: `an election began while the leader was waiting for a slow reply from ${follower.spec.name}`,
        expected: `heartbeats from ${leader.spec.name} keep ${follower.spec.name} in term ${term}`,
        actual: `${follower.spec.name} moved to a later term`,
        hint: HEARTBEATS_HINT,
      });
    }
    await cluster.elapse(lateMs);
  }
}
