import { background } from '../lab-test/background.ts';
import { within } from '../lab-test/within.ts';
import { shardsAreSpread } from '../shardkv/properties.ts';
import { type KnownValues, keysOf, type Shardkv1Cluster } from './cluster.ts';
import type { Controller } from './controller.ts';

/** A get of a shard that is served takes far less. */
const SILENCE_MS = 2_000;
/** Keys of the group that are asked for while it is down. */
const WAITING = 3;

/**
 * Lets one group fall out for a while.
 *
 * @throws PropertyViolated unless the others serve their shards meanwhile, and nobody serves those of this group.
 */
export async function expectSharded(
  cluster: Shardkv1Cluster,
  { controller, values, gid }: { controller: Controller; values: KnownValues; gid: number },
): Promise<void> {
  const config = await cluster.changed(controller.query());
  const own = keysOf(values, config, gid);
  cluster.group(gid).crashAll();
  const waiting = background(Promise.all(own.slice(0, WAITING).map((key) => cluster.newClerk().get(key))));
  const others = [...values].filter(([key]) => !own.includes(key));
  await cluster.expectAll(new Map(others));
  if (own.length > 0 && (await within(cluster.world, SILENCE_MS, waiting)) !== undefined) {
    cluster.fail(shardsAreSpread, {
      message: `gets were answered while their group was down`,
      expected: `no answer before group ${gid} is up again`,
      actual: `the values of ${own.slice(0, WAITING).join(', ')}`,
    });
  }
  cluster.group(gid).restartAll();
  await cluster.soon(waiting);
}
