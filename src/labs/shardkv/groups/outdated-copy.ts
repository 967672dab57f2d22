import type { LinkQuality } from '../../../harness/faults/link-quality.ts';
import { key2shard } from '../../../sdk/shardkv.ts';
import { durableWrites } from '../../key-value/properties.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const LATE_MS = 4_000;
/** A group takes a configuration in this time, and hands over a shard where it can. */
const HANDOVER_MS = 400;

/** Two ways for a shard to arrive late, besides in time: a group may push it, or reply with it. */
const LATE: readonly LinkQuality['change'][] = [
  { duplicateProbability: 1, duplicateDelayMs: [LATE_MS, LATE_MS] },
  { latencyMs: [LATE_MS, LATE_MS] },
];
const IN_TIME: LinkQuality['change'] = { duplicateProbability: 0, latencyMs: undefined };

export const outdatedCopy = defineShardKvTest({
  name: 'shardkv/outdated-copy',
  title: 'a group waiting for a shard rejects that shard’s data from an earlier migration',
  property: durableWrites,
  hint: 'a group installs a copy of a shard from an earlier configuration, which lacks the writes since',
  isExtra: true,
  faults: [
    'messages from a shard’s old owner to its new owner delivered 4 s late',
    'messages from a shard’s old owner to its new owner lost',
  ],
  minimum: { operations: 5 * LATE.length, faults: { 'link-quality': 2 * LATE.length, cut: 2 * LATE.length } },
  async run({ cluster }) {
    const { world } = cluster;
    await cluster.join(100, 101);
    const known = new KnownKeys(cluster, 1);
    const shard = key2shard(known.keys[0]!);
    const [giver, taker] = [cluster.group(100).servers, cluster.group(101).servers];

    for (const late of LATE) {
      await cluster.move(shard, 100);
      await known.put(5);
      cluster.changeLinks(late, giver, taker);
      const lateMs = world.nowMs + LATE_MS;
      await cluster.move(shard, 101);
      await cluster.elapse(HANDOVER_MS);
      cluster.changeLinks(IN_TIME, giver, taker);
      await known.checkAndAppend();
      await cluster.move(shard, 100);
      await known.checkAndAppend();

      // The taker waits for the shard once more when the copy arrives.
      await cluster.elapse(Math.max(0, lateMs - HANDOVER_MS - world.nowMs));
      const letThrough = cluster.cut(giver, taker);
      await cluster.move(shard, 101);
      await cluster.elapse(3 * HANDOVER_MS);
      letThrough();
      await known.check();
    }
  },
});
