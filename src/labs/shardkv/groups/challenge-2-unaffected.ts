import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { unaffectedShards } from '../properties.ts';

const KEYS = 10;

export const challenge2Unaffected = defineShardKvTest({
  name: 'shardkv/challenge-2-unaffected',
  title: 'unaffected shard access (challenge 2): shards that do not move stay available',
  property: unaffectedShards,
  maxRaftState: 100,
  isUnreliable: true,
  faults: ['a group that must hand over shards is down'],
  minimum: { operations: 3 * KEYS, faults: { crash: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(3);
    await cluster.join(101);
    if (cluster.isOld) await cluster.migrate();
    const shards = await cluster.shardsOf(101);
    const owned = known.in(shards);
    if (cluster.isOld) await known.checkAndAppend(owned);
    else {
      await cluster.elapse(1_000);
      // The course's test takes the numbers of the shards for keys, so these puts do not wait for all of the shards.
      await known.put(3, [...shards].map(String));
    }

    // Group 101 gets the other shards too, which can never arrive. Its own shards must not wait for them.
    cluster.group(100).crashAll();
    await cluster.leave(100);
    await cluster.migrate(1_000);
    if (!cluster.isOld) return known.checkAndReplace(owned, unaffectedShards);
    await known.checkAndAppend(owned, unaffectedShards);
    await known.check(owned, unaffectedShards);
  },
});
