import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { unaffectedShards } from '../properties.ts';

const KEYS = 10;

export const challenge2Partial = defineShardKvTest({
  name: 'shardkv/challenge-2-partial',
  title: 'partial migration shard access (challenge 2): a shard is served once it arrives',
  property: unaffectedShards,
  maxRaftState: 100,
  isUnreliable: true,
  faults: ['a group needs shards from two groups, one of which is down'],
  minimum: { operations: KEYS + 9, faults: { crash: 3 } },
  async run({ cluster }) {
    await cluster.join(100, 101, 102);
    await cluster.migrate(1_000);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(3);
    const arriving = known.in(await cluster.shardsOf(102));

    // Group 101 gets all shards. Those of group 102 arrive, and those of group 100 never do.
    cluster.group(100).crashAll();
    await cluster.leave(100, 102);
    await cluster.migrate(1_000);
    if (!cluster.isOld) return known.checkAndReplace(arriving, unaffectedShards);
    await known.checkAndAppend(arriving, unaffectedShards);
    await known.check(arriving, unaffectedShards);
  },
});
