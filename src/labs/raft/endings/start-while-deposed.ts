import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { Ending } from '../../lab-test/ending.ts';
import type { RaftCluster } from '../cluster.ts';
import { PATIENTLY } from './expect-caught-up.ts';

const ROUNDS = 10;
const ONE_WAY_MS = 5;
/** Less than a goroutine may wait between two locks. */
const AHEAD_MS = 0.1;

/** A leader that is deposed during `start` must append nothing in the new term. */
export async function startWhileDeposed(before: RaftCluster, ending: Ending): Promise<void> {
  ending.stage(
    'in a fresh cluster, commands reach leaders just before they learn of a higher term; goroutines run in random order',
  );
  const { world } = before;
  // Servers learn of this when they boot.
  world.drawsOrder = true;
  const cluster = before.replaceByNewGroup(3);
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
    const leader = await cluster.electedLeader();
    cluster.disconnect(leader);
    await cluster.agree(PATIENTLY);
    cluster.connect(leader);
    deposed = leader;
    await cluster.replicate();
    await cluster.agree(PATIENTLY);
  }
}
