import { known } from '../../../base/assert.ts';
import { SHARDS, type ShardConfig } from '../../../sdk/shardkv1.ts';
import { background } from '../../lab-test/background.ts';
import { unaffectedShards } from '../../shardkv/properties.ts';
import { type KnownValues, keysOf, type Shardkv1Cluster } from '../cluster.ts';
import { nextConfig } from '../configs.ts';
import type { Controller } from '../controller.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';

const KEYS = 5 * SHARDS;
const CALM_MS = 1_000;
const CHANGES_MS = 4_000;
/** Changes are work for the groups too: half as many gets as without them are enough. */
const LEAST_SHARE = 0.5;

export const progressJoin = defineShardkv1Test({
  name: 'shardkv1/groups/progress-join',
  title: 'progress during a configuration change',
  property: unaffectedShards,
  groups: 3,
  minimum: { operations: 2 * KEYS },
  async run({ cluster, controller }) {
    const values: KnownValues = await cluster.putAll(KEYS);
    cluster.start(2, 3);
    const config = await cluster.changed(controller.join(2));
    await expectUndelayedGets(cluster, { controller, values, config, gid: 3 });
  },
});

interface Changes {
  controller: Controller;
  values: KnownValues;
  /** The current configuration, and a running group that is not in it. */
  config: ShardConfig;
  gid: number;
}

/** @throws PropertyViolated when gets of shards that stay are much slower while the configuration changes. */
export async function expectUndelayedGets(cluster: Shardkv1Cluster, changes: Changes): Promise<void> {
  const { controller, values, config, gid } = changes;
  // The group joins and leaves without a pause. What it never gets stays where it is.
  const names = cluster.namesOf(gid);
  const joined = nextConfig(config, { ...config.groups, [gid]: names });
  const unmoved = Object.keys(config.groups)
    .map(Number)
    .flatMap((owner) => keysOf(values, joined, owner).filter((key) => keysOf(values, config, owner).includes(key)));
  const clerk = cluster.newClerk();
  const getUntil = async (endMs: number) => {
    let gets = 0;
    for (; cluster.world.nowMs < endMs; gets++)
      await cluster.soon(clerk.get(known(unmoved[gets % unmoved.length], 'key that stays where it is')));
    return gets;
  };
  const calmGets = await getUntil(cluster.world.nowMs + CALM_MS);

  const endMs = cluster.world.nowMs + CHANGES_MS;
  const change = async () => {
    while (cluster.world.nowMs < endMs) {
      await controller.assign(joined);
      await controller.assign(config);
    }
  };
  const changing = background(change());
  const gets = await getUntil(endMs);
  await cluster.changed(changing);
  const least = Math.floor((calmGets * CHANGES_MS * LEAST_SHARE) / CALM_MS);
  if (gets >= least) return;
  cluster.fail(unaffectedShards, {
    message: 'gets for unaffected shards wait for shards that are migrating',
    expected: `at least ${least} gets in ${CHANGES_MS / 1_000} s, half as many as while the configuration did not change`,
    actual: `${gets} gets`,
  });
}
