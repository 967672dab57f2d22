import { reExecution } from '../../contract/mapreduce.ts';
import { stateMachineSafety } from '../../contract/raft.ts';
import { linearizability } from '../../contract/services.ts';
import { exactlyOnce } from '../../contract/shardctrler.ts';
import { variedClients } from '../../testkit/key-value/varied-clients.ts';
import { workUntil } from '../../testkit/key-value/versioned/work-until.ts';
import { background } from '../../testkit/lab-test/background.ts';
import { type TestDefinition, TestList } from '../../testkit/lab-test/define-test.ts';
import { requireMinimum } from '../../testkit/lab-test/require-minimum.ts';
import type { KvCluster } from '../kvraft/cluster.ts';
import { KVRAFT, type KvScenario } from '../kvraft/lab.ts';
import { KVRAFT1, type Kvraft1Scenario } from '../kvraft1/lab.ts';
import { MAPREDUCE } from '../mapreduce/lab.ts';
import { RAFT, type RaftScenario, VOLATILE_RAFT } from '../raft/lab.ts';
import type { CtrlerCluster } from '../shardctrler/cluster.ts';
import type { Groups } from '../shardctrler/config-rules.ts';
import type { CtrlerClerk } from '../shardctrler/ctrler-clerk.ts';
import { SHARDCTRLER } from '../shardctrler/lab.ts';
import { ClientLoad } from '../shardkv/client-load.ts';
import { GIDS, type ShardKvCluster } from '../shardkv/cluster.ts';
import { SHARDKV } from '../shardkv/lab.ts';
import { Swarm } from './swarm.ts';

/** The scenarios of `labs fuzz` in 0.1.0 and 0.2.0. No command chooses them by itself. */
export const tests = new TestList();

const SETTLE_MS = 2_000;

/** Share of the steps that kill a worker. */
const KILL_SHARE = 0.4;

/** Workers are killed at any moment, and the network is disturbed. The coordinator keeps nothing on a disk. */
tests.add(MAPREDUCE, {
  name: 'mapreduce/any-faults',
  title: 'random faults of all kinds',
  property: reExecution,
  application: 'wc',
  isExtra: true,
  faults: ['every kind of fault that can be injected', 'workers killed and replaced'],
  async run({ cluster }) {
    const STEPS = 15;
    const { coordinator, faults, random, workers, world } = cluster;
    const running = () => workers.filter(({ isAlive }) => isAlive);
    const target = {
      world,
      faults,
      leader: coordinator,
      get servers() {
        return [coordinator, ...running()];
      },
    };
    cluster.keepWorkers(3);
    await new Swarm(target, { crashes: false }).run(STEPS, () => {
      if (running().length > 0 && random.chance(KILL_SHARE)) cluster.crash(random.pick(running()));
    });
  },
});

tests.add(VOLATILE_RAFT, { name: 'raft/log/any-faults', ...raftFaults({ servers: 5, crashes: false }) });

/** Commands are proposed to everybody while faults of all kinds come and go. */
function raftFaults(options: {
  servers: number;
  crashes: boolean;
  takesSnapshots?: boolean;
}): TestDefinition<RaftScenario> {
  const STEPS = 25;
  const { servers, crashes, takesSnapshots = false } = options;
  return {
    title: 'random faults of all kinds',
    property: stateMachineSafety,
    servers,
    takesSnapshots,
    isExtra: true,
    faults: ['every kind of fault that can be injected'],
    minimum: {},
    async run({ cluster }) {
      await cluster.elapse(500);
      await new Swarm(cluster, { crashes }).run(STEPS, () => {
        for (let i = 0; i < (takesSnapshots ? 6 : 2); i++) {
          const command = cluster.freshCommand();
          for (const server of cluster.servers) void cluster.start(server, command);
        }
      });
      await cluster.elapse(SETTLE_MS);
      await cluster.agree();
    },
  };
}

tests.add(RAFT, { name: 'raft/persistence/any-faults', ...raftFaults({ servers: 5, crashes: true }) });

tests.add(RAFT, {
  name: 'raft/snapshots/any-faults',
  ...raftFaults({ servers: 3, crashes: true, takesSnapshots: true }),
});

const KEYS = ['a', 'b'];
const PAUSE_MS = [0, 60] as const;

tests.add(KVRAFT, { name: 'kvraft/service/any-faults', ...kvraftFaults({ servers: 5 }) });

/** Clients share two keys while faults of all kinds come and go. */
function kvraftFaults(options: { servers: number; maxRaftState?: number }): TestDefinition<KvScenario> {
  const CLIENTS = 4;
  const STEPS = 25;
  return {
    title: 'random faults of all kinds',
    property: linearizability,
    isExtra: true,
    faults: ['every kind of fault that can be injected'],
    minimum: { operations: 1 },
    ...options,
    async run({ cluster }) {
      let isOver = false;
      const clients = Array.from({ length: cluster.world.variation.clients ?? CLIENTS }, (_, id) =>
        background(work(cluster, id, () => isOver)),
      );
      await new Swarm(cluster).run(STEPS);
      await cluster.elapse(SETTLE_MS);
      isOver = true;
      await cluster.soon(Promise.all(clients));
    },
  };
}

async function work(cluster: KvCluster, id: number, isOver: () => boolean): Promise<void> {
  const random = cluster.world.stream(`client ${id}`);
  const clerk = cluster.newClerk();
  for (let n = 0; !isOver(); n++) {
    const key = random.pick(KEYS);
    if (random.chance(0.5)) await clerk.append(key, `x ${id} ${n} y`);
    else if (random.chance(0.1)) await clerk.put(key, `x ${id} ${n} y`);
    else await clerk.get(key);
    await cluster.elapse(random.between(...PAUSE_MS));
  }
}

tests.add(KVRAFT, { name: 'kvraft/snapshots/any-faults', ...kvraftFaults({ servers: 3, maxRaftState: 1_000 }) });

/** Groups join and leave while faults of all kinds come and go. */
tests.add(SHARDCTRLER, {
  name: 'shardctrler/any-faults',
  title: 'random faults of all kinds',
  property: exactlyOnce,
  isExtra: true,
  faults: ['every kind of fault that can be injected'],
  minimum: { configs: 1 },
  async run({ cluster, admin }) {
    const STEPS = 20;
    const [outcome] = await Promise.all([
      changeConcurrently(cluster, { clerks: 3, rounds: 10, pauseMs: 100 }),
      new Swarm(cluster).run(STEPS),
    ]);
    await admin.review(outcome.changes, outcome.staying);
  },
});

interface Load {
  clerks: number;
  /** Each round is a join and a leave. */
  rounds: number;
  /** The pause between two changes of a clerk. */
  pauseMs?: number;
  onClerk?(clerk: CtrlerClerk, i: number): void;
}

/**
 * Several clerks join and leave groups at the same time, each with gids of its own; in the end each leaves one group
 * behind. A request that took effect twice would bring back a group that has left, or make one more configuration.
 *
 * @returns how many changes were made, and the groups that stay.
 */
async function changeConcurrently(
  cluster: CtrlerCluster,
  { clerks, rounds, pauseMs = 0, onClerk }: Load,
): Promise<{ changes: number; staying: Groups }> {
  const staying: Groups = {};
  await Promise.all(
    Array.from({ length: clerks }, async (_, i) => {
      const clerk = cluster.newClerk();
      onClerk?.(clerk, i);
      const [first, second] = [100 + i, 200 + i];
      for (let round = 1; round <= rounds; round++) {
        // Two gids take turns. A leave that arrives again finds its group joined again.
        const [joining, leaving] = round % 2 === 1 ? [first, second] : [second, first];
        staying[joining] = [`${joining} in round ${round}`];
        delete staying[leaving];
        await clerk.join({ [joining]: [`${joining} in round ${round}`] });
        await cluster.elapse(pauseMs);
        if (round > 1) await clerk.leave([leaving]);
        await cluster.elapse(pauseMs);
      }
    }),
  );
  return { changes: clerks * (2 * rounds - 1), staying };
}

const CHANGES = 8;
const CHANGE_EVERY_MS = 600;

/** Shards change hands while faults of all kinds come and go, in every group and at the controller. */
tests.add(SHARDKV, {
  name: 'shardkv/any-faults',
  title: 'random faults of all kinds',
  property: linearizability,
  maxRaftState: 1_000,
  isExtra: true,
  faults: ['every kind of fault that can be injected'],
  minimum: { operations: 1 },
  async run({ cluster }) {
    const CLIENTS = 5;
    const STEPS = 10;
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

/** Disturbances of every group and of the controller, and of what is between groups. */
function swarmsOf(cluster: ShardKvCluster): Swarm[] {
  const groups = [...cluster.groups.values(), cluster.ctrlers];
  return [...groups.map((group) => new Swarm(group)), new Swarm(cluster, { crashes: false })];
}

const SERVERS = 5;
const SWARM_CLIENTS = 6;

tests.add(KVRAFT1, { name: 'kvraft1/service/any-faults', ...swarmTest({ operations: 1 }) });

interface SwarmTestOptions {
  /** Absent: no snapshots. */
  maxRaftState?: number;
  /** The least number of operations for a verdict. */
  operations?: number;
}

/** Clients that share two keys, while the servers are disturbed in ways that the seed chooses. */
function swarmTest({
  maxRaftState,
  operations = SWARM_CLIENTS + 2,
}: SwarmTestOptions = {}): TestDefinition<Kvraft1Scenario> {
  const STEPS = 18;
  return {
    title: `a random mix of faults${maxRaftState === undefined ? '' : ', snapshots'}`,
    property: linearizability,
    servers: SERVERS,
    isExtra: true,
    ...(maxRaftState === undefined ? {} : { maxRaftState }),
    faults: ['five kinds of random faults, two at a time'],
    minimum: { operations },
    async run({ cluster }) {
      let isOver = false;
      const clerks = Array.from({ length: cluster.world.variation.clients ?? SWARM_CLIENTS }, () => cluster.newClerk());
      const work = background(workUntil(cluster, clerks, { keys: ['a', 'b'], isOver: () => isOver }));
      const disturber = new Swarm(cluster);
      await disturber.run(STEPS);
      isOver = true;
      await cluster.soon(work);

      // What everybody has seen must be on the disks by now.
      cluster.restartAll();
      for (const key of ['a', 'b']) await cluster.soon(cluster.newClerk().get(key));
      requireMinimum(disturber.minimums(STEPS));
    },
    end: variedClients,
  };
}

tests.add(KVRAFT1, { name: 'kvraft1/snapshots/any-faults', ...swarmTest({ maxRaftState: 1_000, operations: 1 }) });
