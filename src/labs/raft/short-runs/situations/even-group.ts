import type { RaftCluster } from '../../cluster.ts';
import type { Features } from '../../features.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import type { Stages } from '../situation-runs.ts';

/** The half without a leader holds several elections in this time. */
const SPLIT_MS = 3_000;
const PATIENCE = 4;

/** Splits a group of four in halves. Only in an even group does "half of the servers" differ from "more than half". */
export async function evenGroup(cluster: RaftCluster, stages: Stages, { hasCommands }: Features): Promise<void> {
  stages.begin('the test splits a cluster of four servers 2–2: neither half is a majority');
  // A rival from the first election has given up by this second look.
  const leader = await cluster.leader(PATIENCE);
  const half = [leader, cluster.random.pick(cluster.others(leader))];
  const rest = cluster.others(...half);
  const leadsRest = () => rest.some((server) => cluster.watch.leads(server));
  cluster.partition(half, rest);
  const started = hasCommands ? await cluster.submit(leader) : undefined;
  // Votes that were on their way have arrived after that.
  await cluster.sleep(10);
  const ledBefore = leadsRest();
  await cluster.sleep(SPLIT_MS);
  if (started?.isLeader) cluster.expectNotApplied(started.index);
  cluster.partitionAllBut(rest);
  if (!ledBefore) await cluster.expectNoLeader();

  cluster.partitionAllBut(cluster.others(leader));
  await cluster.leader(PATIENCE);
  if (hasCommands) await cluster.agree(PATIENTLY);
}
