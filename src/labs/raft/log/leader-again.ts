import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { isBeforeEdition } from '../../lab-test/edition.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { startWhileDeposed } from '../endings/start-while-deposed.ts';
import { commitNeedsMajority } from '../properties.ts';
import { holdRounds } from '../rounds.ts';

const ROUNDS = 2;
const ENTRIES = 6;

export const leaderAgain = defineRaftTest({
  name: 'raft/log/leader-again',
  title: 'a re-elected leader resets matchIndex',
  property: commitNeedsMajority,
  servers: 5,
  isExtra: true,
  edition: 4,
  faults: [
    'successive partitions: the leader and a follower; the other three; that leader and another follower',
    'only the old leader can send RPCs, so that it is re-elected',
  ],
  minimum: { commits: 3 * ROUNDS, elections: ROUNDS, faults: { partition: 3 * ROUNDS, mute: ROUNDS } },
  async run({ cluster }) {
    let held = 0;
    await holdRounds(ROUNDS, async () => {
      await cluster.agree();

      // One follower gets entries that are never committed, and gives them up for those of the next leader.
      const leader = await cluster.electedLeader();
      const [follower, other] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
      cluster.partition([leader, follower]);
      await cluster.startMany(leader, ENTRIES);
      await cluster.replicate();
      const rest = cluster.others(leader, follower);
      cluster.partition(rest);
      await cluster.agree();
      cluster.connect(leader, follower);
      await cluster.agree();

      // The first leader leads again. It takes as many entries as before, and only a third server gets them.
      cluster.mute(...cluster.others(leader));
      const leads = await cluster.watch.until(() => cluster.watch.leads(leader), 10_000);
      cluster.heal();
      if (!leads) return false;
      // A reply of the follower in the new term could overwrite its stale matchIndex, so every other round has none.
      if (isBeforeEdition(4, cluster.world.variation) || held++ % 2 === 1) await cluster.replicate();
      cluster.partition([leader, other]);
      const first = await cluster.startMany(leader, ENTRIES);
      await cluster.replicate();
      if (first?.isLeader)
        cluster.expectNotApplied(commitNeedsMajority, first.index, 'although only two of five servers can have it');
      cluster.heal();
      return true;
    });
    await cluster.agree();
  },
  end: startWhileDeposed,
});
