import type { SimNode } from '../../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../../cluster.ts';
import { PATIENTLY } from '../../final-phases/expect-caught-up.ts';
import type { Stages } from '../situation-runs.ts';

/** Less than a goroutine may wait between two locks. */
const AHEAD_MS = 0.1;

/** A leader that is deposed during `start` must append nothing in the new term. */
export async function startWhileDeposed(cluster: RaftCluster, stages: Stages): Promise<void> {
  const ROUNDS = 10;
  const ONE_WAY_MS = 5;
  stages.begin('commands reach leaders just before they learn of a higher term; goroutines run in random order');
  const { world } = cluster;
  cluster.changeLinks({ latencyMs: [ONE_WAY_MS, ONE_WAY_MS] });
  let deposed: SimNode | undefined;
  const startBeforeArrival = (receiver: SimNode) => {
    if (receiver !== deposed) return;
    deposed = undefined;
    world.scheduler.scheduleTask(
      ONE_WAY_MS - AHEAD_MS,
      () => void world.call(receiver, 'start', [cluster.freshCommand()]),
    );
  };
  world.observers.add({
    onSend: ({ to }) => startBeforeArrival(to),
    onReply: ({ from }) => startBeforeArrival(from),
  });

  for (let round = 0; round < ROUNDS; round++) {
    const leader = await cluster.leader();
    cluster.partition(leader);
    await cluster.agree(PATIENTLY);
    cluster.heal(leader);
    deposed = leader;
    await cluster.replicate();
    await cluster.agree(PATIENTLY);
  }
}
