import { durableWrites } from '../../key-value/properties.ts';
import { changeOnTheWay } from '../change-on-the-way.ts';
import { appendToOwnKey, ClientLoad } from '../client-load.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';
import { KnownKeys } from '../known-keys.ts';

const CLIENTS = 10;

export const unreliable2 = defineShardKvTest({
  name: 'shardkv/unreliable-2',
  title: 'unreliable 2: concurrent appends survive shard moves on a lossy network',
  property: durableWrites,
  maxRaftState: 100,
  isUnreliable: true,
  minimum: { operations: 3 * CLIENTS },
  async run({ cluster }) {
    await cluster.join(100);
    await new KnownKeys(cluster, CLIENTS).put(5);
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 0 }, appendToOwnKey);
    await changeOnTheWay(cluster);
    cluster.faults.inject({ kind: 'network-mode', isReliable: true });
    await load.stop(cluster.isOld ? 100 : 0);
    await cluster.readAll();
  },
});
