import { durableWrites } from '../../key-value/properties.ts';
import { appendToOwnKey, ClientLoad } from '../client-load.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const CLIENTS = 10;

export const concurrent2 = defineShardKvTest({
  name: 'shardkv/concurrent-2',
  title: 'more concurrent puts and configuration changes',
  property: durableWrites,
  faults: ['two groups down at the same time'],
  minimum: { operations: 3 * CLIENTS, faults: { crash: 6, restart: 6 } },
  async run({ cluster }) {
    const stormMs = cluster.isOld ? 1_500 : 3_000;
    await cluster.join(101);
    await cluster.join(100);
    await cluster.join(102);
    await new KnownKeys(cluster, CLIENTS).put(1);
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 50 }, appendToOwnKey);

    await cluster.leave(100);
    await cluster.leave(102);
    await cluster.elapse(stormMs);
    await cluster.join(100);
    await cluster.join(102);
    await cluster.leave(101);
    await cluster.elapse(stormMs);
    await cluster.join(101);
    await cluster.leave(100);
    await cluster.leave(102);
    await cluster.elapse(stormMs);

    cluster.group(101).crashAll();
    cluster.group(102).crashAll();
    await cluster.elapse(1_000);
    cluster.group(101).restartAll();
    cluster.group(102).restartAll();
    await cluster.elapse(2_000);
    await load.stop(cluster.isOld ? 300 : 0);
    await cluster.readAll();
  },
});
