import { key2shard } from '../../../sdk/shardkv.ts';
import { exactlyOnce } from '../../key-value/properties.ts';
import { background } from '../../lab-test/background.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const KEYS = 10;

export const retryAtNewOwner = defineShardKvTest({
  name: 'shardkv/retry-at-new-owner',
  title: 'a shard’s new owner does not reapply an append whose reply was lost',
  property: exactlyOnce,
  hint: 'the duplicate table does not migrate with the shard; the clerk takes a new request number when it retries at another group',
  maxRaftState: 100,
  isExtra: true,
  faults: ['replies from a shard’s old owner to clients lost', 'the shard’s new owner restarted'],
  minimum: { operations: 2 * KEYS + 10, faults: { cut: 2, crash: 6 } },
  async run({ cluster }) {
    await cluster.join(100, 101);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(5);
    const moving = await cluster.shardsOf(100);
    const keys = known.in(moving);

    // The old owner applies the appends, but its replies do not get through: the clients try again.
    const clerks = keys.map(() => cluster.newClerk());
    await Promise.all(clerks.map((clerk, i) => cluster.soon(clerk.get(keys[i]!))));
    const nodes = clerks.map(({ node }) => node);
    const letHear = cluster.cut(cluster.group(100).servers, nodes);
    const appends = background(Promise.all(clerks.map((clerk, i) => clerk.append(keys[i]!, `x retried ${i} y`))));
    await cluster.elapse(50);

    // The new owner restarts after it has got half of the shards, and again after the others.
    const shards = keys.map(key2shard);
    for (const shard of shards.slice(0, 3)) await cluster.move(shard, 101);
    await restart();
    for (const shard of shards.slice(3)) await cluster.move(shard, 101);
    await cluster.soon(appends);
    letHear();
    await restart();
    await cluster.readAll();

    async function restart(): Promise<void> {
      await cluster.elapse(500);
      cluster.group(101).crashAll();
      cluster.group(101).restartAll();
    }
  },
});
