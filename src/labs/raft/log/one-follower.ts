import { defineRaftTest } from '../define-raft-test.ts';
import { evenGroup } from '../endings/even-group.ts';
import { commitNeedsMajority } from '../properties.ts';

const ROUNDS = 3;
const COMMANDS = 5;
/** The leader repeats its calls in this time, and all of them are answered. */
const REPLIES_MS = 5_000;

export const oneFollower = defineRaftTest({
  name: 'raft/log/one-follower',
  title: 'repeated acknowledgments from one follower do not add up to a majority',
  property: commitNeedsMajority,
  hint: 'the leader counts replies instead of servers, although one follower may acknowledge an entry several times; the majority is miscalculated (Figure 2, Leaders)',
  servers: 5,
  isExtra: true,
  faults: ['a leader reaches one follower only', 'two in three replies delayed by up to 2.2 s'],
  minimum: { commits: ROUNDS, faults: { partition: ROUNDS, 'network-mode': 2 * ROUNDS } },
  async run({ cluster }) {
    const { faults } = cluster;
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const follower = cluster.random.pick(cluster.others(leader));
      cluster.partition([leader, follower]);
      faults.inject({ kind: 'network-mode', isReliable: true, isReorderingReplies: true });
      const started = [];
      for (let i = 0; i < COMMANDS; i++) {
        started.push(await cluster.start(leader));
        await cluster.elapse(cluster.random.int(10, 200));
      }
      await cluster.elapse(REPLIES_MS);
      for (const result of started) {
        if (result?.isLeader)
          cluster.expectNotApplied(commitNeedsMajority, result.index, 'although only two of five servers can have it');
      }
      faults.inject({ kind: 'network-mode', isReliable: true, isReorderingReplies: false });
      cluster.heal();
    }
    await cluster.agree();
  },
  end: (cluster, ending) => evenGroup(cluster, ending, { hasCommands: true }),
});
