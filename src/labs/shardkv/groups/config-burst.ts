import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { shardProgress } from '../properties.ts';

const KEYS = 10;

export const configBurst = defineShardKvTest({
  name: 'shardkv/config-burst',
  title: 'configurations that change faster than groups poll are all processed, in order',
  property: shardProgress,
  hint: 'a group skips a configuration, or adopts the next one before all shards of the previous one have arrived; it deletes a shard before the new owner has it',
  maxRaftState: 1000,
  isExtra: true,
  faults: ['a group is down while it gains shards and loses them again'],
  minimum: { operations: 7 * KEYS, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(5);

    await cluster.join(101);
    await cluster.leave(100);
    await cluster.join(102);
    await cluster.leave(101);
    await known.checkAndAppend();

    await cluster.join(100);
    await cluster.leave(102);
    await cluster.join(101, 102);
    await cluster.leave(100);
    await known.checkAndAppend();

    // Shards that pass through the group that is down wait for it, while the others go on one by one.
    cluster.group(100).crashAll();
    await cluster.join(100);
    await cluster.elapse(300);
    await cluster.leave(101, 102);
    await cluster.elapse(300);
    await cluster.join(101);
    await cluster.leave(100);
    await cluster.elapse(1_000);
    cluster.group(100).restartAll();
    await known.checkAndAppend();
  },
});
