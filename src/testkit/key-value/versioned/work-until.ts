import type { Cluster } from '../../servers/cluster.ts';
import { putNext } from './put-next.ts';
import type { VersionedClerk } from './versioned-clerk.ts';

export interface Workload {
  /** The keys that all clients share. */
  keys: readonly string[];
  isOver(): boolean;
  /** Between two operations of a client; absent: up to 60 ms. */
  pauseMs?: readonly [min: number, max: number];
}

/** Every client puts one value after the other, each over the version that it has seen last, until the work is over. */
export async function workUntil(
  { world }: Cluster,
  clerks: readonly VersionedClerk[],
  { keys, isOver, pauseMs = [0, 60] }: Workload,
): Promise<void> {
  const clients = clerks.map(async (clerk) => {
    const random = world.stream(clerk.node.spec.name);
    const versions = new Map<string, number>();
    for (let n = 0; !isOver(); n++) {
      const key = random.pick(keys);
      const version = versions.get(key) ?? 0;
      versions.set(key, await putNext(clerk, { key, value: `${clerk.node.spec.name} ${n}`, version }));
      await world.sleep(random.between(...pauseMs));
    }
  });
  await Promise.all(clients);
}
