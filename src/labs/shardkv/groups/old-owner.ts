import { key2shard } from '../../../sdk/shardkv.ts';
import { freshReads } from '../../key-value/properties.ts';
import { within } from '../../lab-test/within.ts';
import type { Gid } from '../cluster.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';

const ROUNDS = 4;
const KEY = '5';
/** The old owner hears from the new one this late, whether the shard is pushed or pulled. */
const LATE_MS = [450, 450] as const;
/** Groups take a configuration in this time. Until then the old owner is right to serve the shard. */
const CONFIG_MS = 250;
/** A shard comes in this time. A group that gives up its calls sooner than they are answered has to wait for quick links. */
const ARRIVAL_MS = 2_500;

export const oldOwner = defineShardKvTest({
  name: 'shardkv/old-owner',
  title: 'a client with an old configuration gets no stale reads from a shard’s previous owner',
  property: freshReads,
  hint: 'the old owner still answers gets after it has applied the configuration that gives the shard away',
  isExtra: true,
  faults: ['slow links from a shard’s new owner to its old owner'],
  minimum: { operations: 4 * ROUNDS + 1, faults: { 'link-quality': 2 * ROUNDS } },
  async run({ cluster }) {
    const { world } = cluster;
    await cluster.join(100, 101);
    const [writer, reader] = [cluster.newClerk(), cluster.newClerk()];
    await cluster.move(key2shard(KEY), 100);
    await cluster.soon(writer.put(KEY, 'first'));

    for (let round = 0; round < ROUNDS; round++) {
      const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
      const [giver, taker] = [cluster.group(from).servers, cluster.group(to).servers];
      // The reader learns where the shard is, and hears of nothing else until it reads again.
      await cluster.soon(reader.get(KEY));
      cluster.changeLinks({ latencyMs: LATE_MS }, taker, giver);
      await cluster.move(key2shard(KEY), to);
      await cluster.elapse(CONFIG_MS);
      const write = writer.put(KEY, `round ${round}`);
      await within(world, ARRIVAL_MS, write);
      const read = reader.get(KEY);
      await within(world, ARRIVAL_MS, read);
      cluster.changeLinks({ latencyMs: undefined }, taker, giver);
      await cluster.soon(Promise.all([write, read]));
      // This get shows that the write was not lost.
      await cluster.soon(writer.get(KEY));
    }
  },
});
