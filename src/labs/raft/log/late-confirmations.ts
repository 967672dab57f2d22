import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { commitNeedsMajority } from '../properties.ts';
import { holdRounds } from '../rounds.ts';

const ROUNDS = 2;
const ENTRIES = 6;
/** Another leader has come and gone by then. */
const LATE_MS = 5_000;

export const lateConfirmations = defineRaftTest({
  name: 'raft/log/late-confirmations',
  title: 'a leader ignores AppendEntries replies from an earlier term',
  property: commitNeedsMajority,
  hint: 'a reply to an AppendEntries from an earlier term updates matchIndex, although the follower may have overwritten those entries since',
  servers: 5,
  isExtra: true,
  faults: [
    'a follower’s AppendEntries replies delayed by 5 s, until the leader has been deposed and re-elected',
    'successive partitions: the leader and a follower; the other three; that leader and another follower',
  ],
  minimum: {
    commits: 3 * ROUNDS,
    elections: ROUNDS,
    faults: { partition: 3 * ROUNDS, 'link-quality': 2 * ROUNDS },
  },
  async run({ cluster }) {
    const { world } = cluster;
    await holdRounds(ROUNDS, async () => {
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const [follower, other] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
      const startSome = async (count: number) => {
        const first = await cluster.startMany(leader, count);
        await cluster.replicate();
        return first;
      };
      const delayReplies = (latencyMs: readonly [number, number] | undefined) =>
        cluster.changeLinks({ latencyMs }, [follower], [leader]);

      // One follower gets entries that are never committed. It confirms the last of them very late.
      cluster.partition([leader, follower]);
      await startSome(ENTRIES);
      delayReplies([LATE_MS, LATE_MS]);
      await startSome(1);
      delayReplies(undefined);
      const lateUntilMs = world.nowMs + LATE_MS;

      // The follower gives these entries up for those of the next leader.
      cluster.partition(cluster.others(leader, follower));
      await cluster.agree();
      cluster.connect(leader, follower);
      await cluster.agree();

      // The first leader leads again when the late replies come. It takes as many entries as before, and only a third
      // server gets them.
      cluster.mute(...cluster.others(leader));
      const leads = await cluster.watch.until(() => cluster.watch.leads(leader), 10_000);
      cluster.heal();
      if (!leads) return false;
      await cluster.replicate();
      cluster.partition([leader, other]);
      const first = await startSome(ENTRIES);
      await cluster.elapse(Math.max(0, lateUntilMs - world.nowMs));
      if (first?.isLeader)
        cluster.expectNotApplied(commitNeedsMajority, first.index, 'although only two of five servers can have it');
      cluster.heal();
      return true;
    });
    await cluster.agree();
  },
});
