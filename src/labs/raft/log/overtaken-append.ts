import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import { defineRaftTest } from '../define-raft-test.ts';
import { leaderCompleteness } from '../properties.ts';

const ROUNDS = 16;
const ENTRIES = 4;
/** A copy arrives behind later calls, and before the next heartbeat but one. */
const LATE_MS = [10, 60] as const;

export const overtakenAppend = defineRaftTest({
  name: 'raft/log/overtaken-append',
  title: 'a delayed AppendEntries does not truncate the log',
  property: leaderCompleteness,
  servers: 3,
  isExtra: true,
  faults: [
    'every RPC request delivered again, up to 60 ms later',
    'the leader disconnected right after committing entries with one follower',
  ],
  minimum: { commits: ROUNDS * ENTRIES, elections: ROUNDS, faults: { isolate: 2 * ROUNDS } },
  async run({ cluster }) {
    cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: LATE_MS });
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.agree();
      const leader = await cluster.electedLeader();
      const [, absent] = cluster.others(leader) as [SimNode, SimNode];
      cluster.disconnect(absent);
      let last = 0;
      for (let i = 0; i < ENTRIES; i++) {
        last = (await cluster.start(leader))?.index ?? 0;
        await cluster.elapse(8);
      }
      await cluster.watch.until(() => cluster.log.commandAt(last) !== undefined, 400);
      await cluster.elapse(cluster.random.int(5, 70));

      // The entries are committed, and only one of the two servers that are left has them.
      cluster.disconnect(leader);
      cluster.connect(absent);
      await cluster.agree();
      cluster.connect(leader);
    }
  },
});
