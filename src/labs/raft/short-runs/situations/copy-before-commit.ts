import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import type { Stages } from '../situation-runs.ts';

/** The follower has confirmed the later entries by then, and is cut off. */
const LATE_MS = [1_000, 1_200] as const;
const ENTRIES = [1, 5] as const;
/** The followers' clocks are so slow that they do not stand for election. */
const SLOW_RATE = 0.02;

/** An old call reaches one of five servers, whose later entries are committed without its knowledge. */
export async function copyBeforeCommit(cluster: RaftCluster, stages: Stages): Promise<void> {
  stages.begin(
    'a duplicate of an old AppendEntries reaches a follower that has acknowledged later entries, not yet known to be committed',
  );
  const leader = await cluster.leader();
  const followers = cluster.random.shuffle(cluster.others(leader));
  const [first, second] = followers as [SimNode, SimNode];
  for (const follower of followers) cluster.setClock(follower, SLOW_RATE);
  await cluster.replicate();
  cluster.partitionAllBut([leader, first]);
  cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: LATE_MS }, [leader], [first]);
  await cluster.submit(leader);
  await cluster.replicate();
  cluster.changeLinks({ duplicateProbability: 0 }, [leader], [first]);
  await cluster.submitMany(leader, stages.draw('operations', ENTRIES));
  await cluster.replicate();
  cluster.partitionAllBut([leader, second]);
  await cluster.sleep(LATE_MS[1]);

  // Of the three that are left, only the first follower has the entries.
  cluster.partitionAllBut(cluster.others(leader, second));
  for (const follower of followers) cluster.setClock(follower, 1);
  // Timers that were set by a slow clock would keep their length.
  cluster.restart(...cluster.connected);
  await cluster.agree(PATIENTLY);
}
