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
    await cluster.migrate();
    const owned = known.in(await cluster.shardsOf(101));
    await known.checkAndAppend(owned);

    // Group 101 gets the other shards too, which can never arrive. Its own shards must not wait for them.
    cluster.group(100).crashAll();
    await cluster.leave(100);
    await cluster.migrate();
    await known.checkAndAppend(owned, unaffectedShards);
    await known.check(owned, unaffectedShards);
  },
});
