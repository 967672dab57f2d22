import { linearizability } from '../../../contract/services.ts';
import { background, requireMinimum, TestList } from '../../../testkit/verbs.ts';
import { ClientLoad } from '../../shardkv/client-load.ts';
import { GIDS, type Gid, type ShardKvCluster } from '../../shardkv/cluster.ts';
import { SHARDKV } from '../../shardkv/lab.ts';
import { Swarm } from '../swarm.ts';

/** The tests that changed in edition 10, as they were before. */
export const tests = new TestList();

const KEYS = 10;
const STEPS = 3;
const PEACE_MS = 1_000;

tests.add(SHARDKV, {
  name: 'shardkv/swarm',
  isLong: true,
  title: 'a random mix of faults in every group, in the controller and between them',
  holdRuns: 1,
  property: linearizability,
  maxRaftState: 500,
  isExtra: true,
  faults: ['five kinds of random faults each: in every group, in the controller and between groups'],
  minimum: { operations: 60, faults: { restart: 9 } },
  async run({ cluster }) {
    const CLIENTS = 5;
    const ROUNDS = 3;
    await cluster.join(100);
    const { random } = cluster;
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 40 }, (clerk, client, n) => {
      const key = String(random.int(0, KEYS - 1));
      const draw = random.float();
      if (draw < 0.5) return clerk.append(key, `x ${client} ${n} y`);
      return draw < 0.55 ? clerk.put(key, `x ${client} ${n} y`) : clerk.get(key);
    });
    const swarms = swarmsOf(cluster);
    let isOver = false;
    const changes = background(changeConfigs(cluster, () => isOver));
    for (let round = 0; round < ROUNDS; round++) {
      await Promise.all(swarms.map((one) => one.run(STEPS)));
      await cluster.elapse(PEACE_MS);
    }
    isOver = true;
    const changed = await changes;
    await load.stop();
    for (const group of cluster.groups.values()) group.restartAll();
    await cluster.readAll();
    requireMinimum([
      ...swarms.flatMap((one) => one.minimums(ROUNDS * STEPS)),
      { what: 'changes of the configuration', least: ROUNDS, count: changed },
    ]);
  },
});

/** Changes the configuration by one join, leave or move after the other. At least one group stays. */
async function changeConfigs(cluster: ShardKvCluster, isOver: () => boolean): Promise<number> {
  const { random } = cluster;
  const present = new Set<Gid>([100]);
  let changes = 0;
  for (; !isOver(); changes++) {
    await cluster.elapse(random.int(50, 400));
    const gid = random.pick(GIDS);
    if (!present.has(gid)) {
      await cluster.join(gid);
      present.add(gid);
    } else if (present.size === 1 || random.chance(0.4)) {
      await cluster.move(random.int(0, 9), gid);
    } else {
      await cluster.leave(gid);
      present.delete(gid);
    }
  }
  return changes;
}

/** Random faults of every group and of the controller, and of what is between groups. */
function swarmsOf(cluster: ShardKvCluster): Swarm[] {
  const groups = [...cluster.groups.values(), cluster.ctrlers];
  return [...groups.map((group) => new Swarm(group)), new Swarm(cluster, { crashes: false })];
}
