import { durableWrites } from '../../key-value/properties.ts';
import type { Gid } from '../cluster.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const KEYS = 10;
const ROUNDS = 5;
const LATE_MS = [20, 2_000] as const;

export const lateCopies = defineShardKvTest({
  name: 'shardkv/late-copies',
  title: 'late duplicates of shard transfers and client requests do not overwrite newer data',
  property: durableWrites,
  hint: 'a late duplicate of a migration overwrites a shard that has already been installed and written to',
  maxRaftState: 1000,
  isExtra: true,
  faults: ['every request from a server or a client to a group delivered again, up to 2 s later'],
  minimum: { operations: (2 * ROUNDS + 2) * KEYS, faults: { 'link-quality': 2 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, KEYS);
    const { servers } = cluster;
    for (const from of [servers, [known.client]]) {
      cluster.changeLinks({ duplicateProbability: 1, duplicateDelayMs: LATE_MS }, from, servers);
    }
    await known.put(5);

    // All shards go back and forth. A copy finds its shard written to, gone, or back again.
    for (let round = 0; round < ROUNDS; round++) {
      const [from, to]: [Gid, Gid] = round % 2 === 0 ? [100, 101] : [101, 100];
      await cluster.join(to);
      await cluster.leave(from);
      await known.checkAndAppend();
    }
    await cluster.elapse(LATE_MS[1]);
    await known.check();
  },
});
