import { linearizability } from '../key-value/properties.ts';
import { background } from '../lab-test/background.ts';
import { ClientLoad } from '../shardkv/client-load.ts';
import { GIDS, type ShardKvCluster } from '../shardkv/cluster.ts';
import { defineShardKvTest } from '../shardkv/define-shardkv-test.ts';
import { swarmsOf } from '../shardkv/swarms.ts';

const CLIENTS = 5;
const STEPS = 10;
const CHANGES = 8;
const CHANGE_EVERY_MS = 600;

/** Shards change hands while faults of all kinds come and go, in every group and at the controller. */
const anyFaults = defineShardKvTest({
  name: 'shardkv/any-faults',
  title: 'random faults of all kinds',
  property: linearizability,
  maxRaftState: 1_000,
  isExtra: true,
  faults: ['every kind of fault that can be injected'],
  minimum: { operations: 1 },
  async run({ cluster }) {
    await cluster.join(100);
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 30 }, (clerk, client, n) =>
      n % 3 < 2 ? clerk.append(String(client), `x ${client} ${n} y`) : clerk.get(String((client + 1) % CLIENTS)),
    );
    const changing = background(change(cluster));
    await Promise.all(swarmsOf(cluster).map((swarm) => swarm.run(STEPS)));
    await cluster.soon(changing);
    await load.stop();
    await cluster.readAll();
  },
});

async function change(cluster: ShardKvCluster): Promise<void> {
  const random = cluster.world.stream('changes');
  const joined = new Set<number>([100]);
  for (let i = 0; i < CHANGES; i++) {
    const gid = random.pick(GIDS);
    if (!joined.has(gid)) {
      joined.add(gid);
      await cluster.join(gid);
    } else if (joined.size > 1) {
      joined.delete(gid);
      await cluster.leave(gid);
    }
    await cluster.elapse(CHANGE_EVERY_MS);
  }
}

export const SHARDKV_FUZZ_TESTS = [anyFaults];
