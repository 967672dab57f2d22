import { linearizability } from '../../key-value/properties.ts';
import { ClientLoad } from '../client-load.ts';
import { defineShardKvTest } from '../define-shardkv-test.ts';

const CLIENTS = 6;
const ROUNDS = 6;

export const partitionsUnderLoad = defineShardKvTest({
  name: 'shardkv/partitions-under-load',
  title: 'shards migrate while the groups’ leaders are partitioned',
  property: linearizability,
  maxRaftState: 300,
  isExtra: true,
  faults: ['leaders of all groups partitioned during configuration changes'],
  minimum: { operations: 60, faults: { isolate: 3 * ROUNDS } },
  async run({ cluster }) {
    await cluster.join(100);
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 20 }, (clerk, client, n) =>
      n % 3 < 2 ? clerk.append(String(client), `x ${client} ${n} y`) : clerk.get(String((client + 1) % CLIENTS)),
    );
    const { random } = cluster;
    for (let round = 0; round < ROUNDS; round++) {
      await cluster.elapse(random.int(100, 300));
      const splitLater = random.int(0, 150);
      if (round % 2 === 0) await cluster.join(101, 102);
      else await cluster.leave(101, 102);
      await cluster.elapse(splitLater);
      for (const group of cluster.groups.values()) group.disconnect(group.leader ?? random.pick(group.servers));
      await cluster.elapse(random.int(600, 900));
      for (const group of cluster.groups.values()) group.heal();
    }
    await load.stop();
    await cluster.readAll();
  },
});
