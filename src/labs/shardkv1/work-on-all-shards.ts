import { workUntil } from '../../testkit/key-value/versioned/work-until.ts';
import { background } from '../../testkit/lab-test/background.ts';
import type { Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';

const BETWEEN_MS = 200;

/** Lets clients work on keys of all shards while something happens. */
export async function workOnAllShards(
  cluster: Shardkv1Cluster,
  clients: number,
  happen: () => Promise<void>,
): Promise<void> {
  /** They lie in all shards. */
  const KEYS = Array.from({ length: 24 }, (_, i) => `k${i}`);
  let isOver = false;
  const clerks = Array.from({ length: cluster.world.variation.clients ?? clients }, () => cluster.clerk());
  const work = background(workUntil(cluster, clerks, { keys: KEYS, isOver: () => isOver, pauseMs: [0, 200] }));
  await happen();
  isOver = true;
  await cluster.soon(work);
}

/** All groups but the first one start and join, one after the other, and leave again. */
export async function joinAndLeave(
  cluster: Shardkv1Cluster,
  controller: Controller,
  onStart?: (gid: number) => void,
): Promise<void> {
  const gids = cluster.gids.slice(1);
  for (const gid of gids) {
    cluster.start(gid);
    onStart?.(gid);
    await cluster.expectConfig(controller, await cluster.changed(controller.join(gid)));
    await cluster.sleep(BETWEEN_MS);
  }
  for (const gid of gids) {
    await cluster.expectConfig(controller, await cluster.changed(controller.leave(gid)));
    await cluster.sleep(BETWEEN_MS);
  }
}
