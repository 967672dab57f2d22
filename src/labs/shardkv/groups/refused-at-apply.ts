import { key2shard } from '../../../sdk/shardkv.ts';
import { durableWrites } from '../../key-value/properties.ts';
import { appendToOwnKey, ClientLoad } from '../client-load.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';

const CLIENTS = 5;
const ROUNDS = 2;

export const refusedAtApply = defineShardKvTest({
  name: 'shardkv/refused-at-apply',
  title: 'an append rejected with ErrWrongGroup takes effect if retried after the shard returns',
  property: durableWrites,
  hint: 'an operation that was rejected with ErrWrongGroup is recorded in the duplicate table, so its retry is skipped',
  isExtra: true,
  faults: ['a group is down from when shards are assigned to it until they are reassigned to their old owner'],
  minimum: { operations: 10 * ROUNDS, faults: { crash: 3 * ROUNDS, restart: 3 * ROUNDS } },
  async run({ cluster }) {
    await cluster.join(100);
    await cluster.join(101);
    const shards = Array.from({ length: CLIENTS }, (_, client) => key2shard(String(client)));
    for (const shard of shards) await cluster.move(shard, 100);

    for (let round = 0; round < ROUNDS; round++) {
      await cluster.migrate();
      cluster.group(101).crashAll();
      // Clients go on until their shard has gone. Appends that were too late are tried again until the shard is back.
      const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 3 }, (clerk, client, n) =>
        appendToOwnKey(clerk, client, 1_000 * round + n),
      );
      await load.untilBusy();
      for (const shard of shards) await cluster.move(shard, 101);
      await cluster.elapse(1_000);
      cluster.group(101).restartAll();
      for (const shard of shards) await cluster.move(shard, 100);
      await load.stop();
    }
    await cluster.readAll();
  },
});
