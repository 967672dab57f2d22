import { durableWrites } from '../../key-value/properties.ts';
import { expectSizes } from '../../key-value/sizes.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const KEYS = 10;

export const joinLeave = defineShardKvTest({
  name: 'shardkv/join-leave',
  title: 'join then leave',
  property: durableWrites,
  faults: ['a group shut down after leaving'],
  minimum: { operations: 7 * KEYS, faults: { crash: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, KEYS);
    await known.put(5);
    await known.check();

    await cluster.join(101);
    await known.checkAndAppend();
    await cluster.leave(100);
    await known.checkAndAppend();

    await cluster.migrate(1_000);
    expectSizes(cluster);
    cluster.group(100).crashAll();
    await known.check();
  },
});
