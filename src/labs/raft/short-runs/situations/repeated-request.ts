import { repeatedVoteRequest } from '../../../../contract/raft.ts';
import type { Rpc } from '../../../../harness/network/rpc.ts';
import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import { deliverAgain, type SentRequest } from '../../../../testkit/search/stale-requests.ts';
import { nextMessage } from '../../../../testkit/servers/next-message.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import type { Stages } from '../situation-runs.ts';

/** A server that is cut off has stood for election by then. */
const CAMPAIGN_MS = 3_000;
/** Shorter than any usual election timeout. */
const COPY_MS = 100;
/** A server may restart its timer at each new term, and then loses several races with the stale candidate. */
const PATIENCE = 4;

/**
 * A refused RequestVote must not restart the election timer (Figure 2). Copies show that without a slow clock, which no
 * instructions name.
 */
export async function repeatedRequest(cluster: RaftCluster, stages: Stages): Promise<void> {
  const { world } = cluster;
  if (!world.demands(repeatedVoteRequest)) return;
  const leader = await cluster.leader();
  const [stale, upToDate] = cluster.others(leader) as [SimNode, SimNode];
  stages.begin('copies of a stale candidate’s RequestVote keep arriving at the only server that can win');
  cluster.partition(stale);
  await cluster.agree(PATIENTLY);
  const matches = ({ from, to }: Rpc) => from === stale && to === upToDate;
  let latest: SentRequest | undefined;
  world.observers.add({
    onSend(rpc) {
      if (matches(rpc)) latest = { rpc, sentAtMs: world.nowMs };
    },
  });
  await nextMessage(world, 'onSend', { matches, withinMs: CAMPAIGN_MS });
  cluster.partition(leader);
  cluster.heal(stale);
  const repeat = () => {
    if (cluster.watch.leads(upToDate)) return;
    if (latest !== undefined) deliverAgain(cluster, latest);
    world.scheduler.scheduleTask(COPY_MS, repeat);
  };
  repeat();
  await cluster.leader(PATIENCE);
}
