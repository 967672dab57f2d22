import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { entriesBeforeSnapshot } from '../endings/entries-before-snapshot.ts';
import { leaderCompleteness } from '../properties.ts';
import { SNAPSHOT_INTERVAL } from '../snapshot-service.ts';
import { agreeUntilDue } from './snapshot-rounds.ts';

const ROUNDS = 2;
/** Entries up to the next snapshot, and as many behind it. */
const ENTRIES = 3;
/** The leader’s service takes so long for an entry that its snapshot comes when all is over. */
const SLOW_SERVICE_MS = 2_000;
/** Calls are on their way to the follower for so long that a reply can be lost while the next call is. */
const SLOW_LINK_MS = 200;
const REPLIES_LOST_AFTER_MS = 350;
const APPLIED_MS = 1_000;

export const followerTrimsFirst = defineRaftTest({
  name: 'raft/snapshots/follower-trims-first',
  title: 'a follower appends the new entries of an AppendEntries that overlaps its snapshot',
  property: leaderCompleteness,
  servers: 3,
  takesSnapshots: true,
  isExtra: true,
  faults: [
    'a leader whose service is slow, so that a follower takes its snapshot first',
    'a follower’s AppendEntries replies lost',
  ],
  minimum: { commits: ROUNDS * SNAPSHOT_INTERVAL, faults: { cut: 2 * ROUNDS, isolate: 3 * ROUNDS } },
  async run({ cluster }) {
    for (let round = 0; round < ROUNDS; round++) {
      const index = await agreeUntilDue(cluster, ENTRIES);
      const leader = await cluster.electedLeader();
      const [follower, other] = cluster.random.shuffled(cluster.others(leader)) as [SimNode, SimNode];
      const slowCalls = (latencyMs: readonly [number, number] | undefined) =>
        cluster.changeLinks({ latencyMs }, [leader], [follower]);
      cluster.service.takesMs.set(leader, SLOW_SERVICE_MS);

      // The follower gets the entries when they are committed. It takes its snapshot, and the leader hears nothing of
      // that.
      cluster.disconnect(follower);
      await cluster.startMany(leader, ENTRIES);
      await cluster.elapse(10);
      slowCalls([SLOW_LINK_MS, SLOW_LINK_MS]);
      cluster.connect(follower);
      await cluster.elapse(REPLIES_LOST_AFTER_MS);
      const letReply = cluster.cut([follower], [leader]);
      await cluster.watch.until(() => cluster.log.countApplied(index + ENTRIES, [follower]) === 1, APPLIED_MS);

      // The leader sends these entries again, together with new ones, which only the two of them have.
      cluster.disconnect(other);
      const started = await cluster.startMany(leader, ENTRIES);
      letReply();
      slowCalls(undefined);
      const last = (started?.index ?? 0) + ENTRIES - 1;
      await cluster.watch.until(() => cluster.log.commandAt(last) !== undefined, APPLIED_MS);
      cluster.disconnect(leader);
      cluster.service.takesMs.delete(leader);
      cluster.connect(other);
      await cluster.agree();
      cluster.connect(leader);
    }
    await cluster.agree();
  },
  end: entriesBeforeSnapshot,
});
