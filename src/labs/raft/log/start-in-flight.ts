import { PropertyViolated } from '../../lab-test/failure.ts';
import type { RaftCluster } from '../cluster.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { lateAnswers } from '../endings/late-answers.ts';
import { commitNeedsMajority } from '../properties.ts';

const ROUNDS = 4;
const ONE_WAY_MS = 50;
/** For servers that give up an RPC after a tenth of a second of their own: on slower links they would never agree. */
const FASTER_ONE_WAY_MS = 20;
/** Entries of a deposed leader that nobody else has. */
const TAIL = 3;
const HEARTBEATS_MS = 300;
/** On slow links two servers that stand within a round trip of each other split the vote, and long timeouts add up. */
const PATIENCE = 4;

export const startInFlight = defineRaftTest({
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
  minimum: { commits: ROUNDS, elections: ROUNDS, faults: { cut: 2 * ROUNDS, isolate: ROUNDS } },
  async run({ cluster }) {
    const oneWayMs = await slowestLinks(cluster);
    for (let round = 0; round < ROUNDS; round++) {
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
