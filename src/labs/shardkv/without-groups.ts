import type { FinalPhase } from '../../testkit/lab-test/final-phase.ts';
import { GIDS, type Gid, type ShardKvCluster } from './cluster.ts';
import { KnownKeys } from './known-keys.ts';

/** Every group has taken a new configuration by then. */
const PAUSE_MS = [700, 1_500] as const;

/**
 * Lets all groups leave, and another one join. The lab does not say what becomes of the data then, so a service may
 * lose it. But a service that keeps it must keep it across a restart, too.
 */
export async function withoutGroups(cluster: ShardKvCluster, phase: FinalPhase): Promise<void> {
  await cluster.join(...GIDS);
  const known = new KnownKeys(cluster);
  const pause = () => cluster.sleep(phase.draw('pauseMs', PAUSE_MS));
  const handOver = async (from: readonly Gid[], to: Gid, meanwhile: () => void) => {
    await known.put(5);
    await cluster.leave(...from);
    await pause();
    meanwhile();
    await pause();
    await cluster.join(to);
    await known.check();
  };
  phase.isOptional = true;
  await handOver(GIDS, 100, () => {});
  await handOver([100], 101, () => {});
  phase.isOptional = false;
  await handOver([101], 102, () => {
    for (const group of cluster.groups.values()) group.restartAll();
  });
}
