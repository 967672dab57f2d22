import { background } from '../../lab-test/background.ts';
import { within } from '../../lab-test/within.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';
import { handoverSafety } from '../properties.ts';

const KEYS = 10;
const SILENCE_MS = 5_000;

export const absentGiver = defineShardKvTest({
  name: 'shardkv/absent-giver',
  title: 'a group does not serve a shard until its data has arrived',
  property: handoverSafety,
  hint: 'a group serves a shard before its data has arrived, or gives up waiting for it',
  isExtra: true,
  faults: ['the shards’ old owner is down when a new group joins'],
  minimum: { operations: 4 * KEYS, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(5);
    cluster.group(100).crashAll();
    await cluster.join(101);

    const waiting = known.in(await cluster.shardsOf(101));
    const gets = waiting.map((key) => ({ key, value: background(cluster.newClerk().get(key)) }));
    const early = await within(cluster.world, SILENCE_MS, Promise.race(gets.map(({ value }) => value)));
    if (early !== undefined) {
      cluster.fail(handoverSafety, {
        message: 'a get was answered by a group that cannot have the shard yet',
        expected: 'no answer before group 100, which has all the data, is up again',
        actual: JSON.stringify(early),
      });
    }
    cluster.group(100).restartAll();
    await cluster.soon(Promise.all(gets.map(({ value }) => value)));
    await known.checkAndAppend();
    await known.check();
  },
});
