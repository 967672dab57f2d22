import { key2shard } from '../../../sdk/shardkv1.ts';
import { durableWrites } from '../../key-value/properties.ts';
import type { Ending } from '../../lab-test/ending.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { defineShardkv1Test } from '../define-shardkv1-test.ts';

const KEYS = 60;

export const joinLeaveBasic = defineShardkv1Test({
  name: 'shardkv1/groups/join-leave-basic',
  title: 'basic groups join/leave',
  property: durableWrites,
  groups: 2,
  faults: ['a group down after it has left the configuration'],
  minimum: { operations: 3 * KEYS, faults: { crash: 3 } },
  async run({ cluster, controller }) {
    const values = await cluster.putAll(KEYS);
    cluster.start(2);
    await cluster.expectConfig(controller, await cluster.changed(controller.join(2)));
    await cluster.expectConfig(controller, await cluster.changed(controller.leave(1)));
    cluster.group(1).crashAll();
    await cluster.expectAll(values);
    cluster.group(1).restartAll();
    await cluster.expectConfig(controller, await cluster.changed(controller.join(1)));
    await cluster.expectAll(values);
  },
  end: leaveUnderClerk,
});

/** A final phase for groups 1 and 2. */
export async function leaveUnderClerk(cluster: Shardkv1Cluster, ending: Ending): Promise<void> {
  ending.stage('the group that served a clerk’s last request leaves and shuts down');
  const key = `k${cluster.random.int(0, KEYS - 1)}`;
  const clerk = cluster.newClerk();
  await cluster.soon(clerk.get(key));
  const controller = cluster.newController();
  await cluster.changed(controller.initController());
  const { shards } = await cluster.changed(controller.query());
  const gid = shards[key2shard(key)] === 1 ? 1 : 2;
  await cluster.changed(controller.leave(gid));
  cluster.group(gid).crashAll();
  await cluster.soon(clerk.get(key));
}
