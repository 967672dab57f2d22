import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import { agreeUntilDue } from '../../snapshots/snapshot-rounds.ts';
import type { Stages } from '../situation-runs.ts';

// The start of the log is a special case in most code, and scenarios have passed it before their first fault.

const PATIENCE = 4;
const ALONE_MS = 1_000;
/** The group has its first snapshot by then, even if only heartbeats carry entries. */
const LATE_MS = [3_000, 4_000] as const;

export async function firstEntryAlone(cluster: RaftCluster, stages: Stages): Promise<void> {
  stages.begin('the test disconnects the first leader, and gives it the first command');
  const leader = await cluster.leader(PATIENCE);
  cluster.partition(leader);
  const command = cluster.freshCommand();
  const started = await cluster.submit(leader, command);
  await cluster.sleep(ALONE_MS);
  // The others are a majority, and their new leader may commit a no-op at that index.
  if (started?.isLeader && cluster.log.commandAt(started.index) === JSON.stringify(command)) {
    cluster.expectNotApplied(started.index);
  }
  await cluster.agree(PATIENTLY);
  cluster.heal(leader);
  await cluster.agree(PATIENTLY);
}

export async function firstEntriesAgain(cluster: RaftCluster, stages: Stages): Promise<void> {
  stages.begin('the first RPCs are delivered again after the whole log has been compacted');
  cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: LATE_MS });
  await cluster.agree(PATIENTLY);
  await agreeUntilDue(cluster, 0);
  cluster.changeLinks({ duplicateProbability: 0 });
  await cluster.sleep(LATE_MS[1]);
  await cluster.agree(PATIENTLY);
}
