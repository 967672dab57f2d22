import { shardsAreSpread } from '../../shardkv/properties.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';
import { expectSharded } from '../expect-sharded.ts';

const KEYS = 60;

export const joinBasic = defineShardkv1Test({
  name: 'shardkv1/groups/join-basic',
  title: 'a group joins',
  property: shardsAreSpread,
  groups: 2,
  faults: ['each of two groups down in turn'],
  minimum: { operations: 3 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2);
    await cluster.expectConfig(controller, await cluster.changed(controller.join(2)));
    for (const gid of [1, 2]) await expectSharded(cluster, { controller, values, gid });
    await cluster.expectAll(values);
  },
});
