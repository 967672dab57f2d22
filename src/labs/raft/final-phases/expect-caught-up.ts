import { catchUp } from '../../../contract/raft.ts';
import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';

/**
 * The time for anything in a final phase, which is not about speed: calls that were lost fail after up to 7 s, and a leader
 * may send a few entries with each heartbeat.
 */
export const PATIENTLY = { withinMs: 40_000 } as const;
const POLL_MS = 100;

/**
 * Waits, without a new command, until every connected server has applied what its leader has. A new leader may know of
 * less than an earlier one, until it commits an entry of its own (Raft §5.4.2).
 */
export async function expectCaughtUp(
  cluster: RaftCluster,
  { withinMs }: { withinMs: number } = PATIENTLY,
): Promise<void> {
  const { world, log } = cluster;
  const appliedBy = (server: SimNode) => log.progressOf(server)?.index ?? 0;
  const deadlineMs = world.nowMs + withinMs;
  for (;;) {
    await cluster.sleep(POLL_MS);
    const leader = cluster.shownLeader ?? (await cluster.leader(4));
    // A leader that has nothing but the snapshot on its disk may have begun with commitIndex 0, as in Figure 2.
    const index = log.hasAppliedSinceBoot(leader) ? appliedBy(leader) : 0;
    const behind = cluster.connected.find((server) => appliedBy(server) < index);
    if (behind === undefined) return;
    if (world.nowMs < deadlineMs) continue;
    cluster.timeOut(catchUp, log.behind(behind, index, withinMs), () => expectCaughtUp(cluster, { withinMs }));
  }
}
