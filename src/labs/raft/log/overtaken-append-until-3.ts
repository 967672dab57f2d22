import type { SimNode } from '../../../harness/nodes/sim-node.ts';
import type { RaftCluster } from '../cluster.ts';

const ROUNDS = 16;
const ENTRIES = 4;
const LATE_MS = [10, 60] as const;

/** The scenario of `overtaken-append` up to edition 3. It is frozen, for the tokens of these editions. */
export async function overtakeByChance(cluster: RaftCluster): Promise<void> {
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
    cluster.disconnect(leader);
    cluster.connect(absent);
    await cluster.agree();
    cluster.connect(leader);
  }
}
