import { known } from '../../base/assert.ts';
import { sequentialEquivalence } from '../../contract/mapreduce.ts';
import { fastBackup, leaderElection } from '../../contract/raft.ts';
import type { SimNode } from '../../harness/nodes/sim-node.ts';
import { genericDefinition } from '../../testkit/key-value/generic-definition.ts';
import { type TestDefinition, TestList } from '../../testkit/lab-test/define-test.ts';
import { disturbUnderLoad, type GenericTestOptions } from '../kvraft1/disturb-under-load.ts';
import { KVRAFT1, type Kvraft1Scenario } from '../kvraft1/lab.ts';
import { MAPREDUCE } from '../mapreduce/lab.ts';
import type { RaftCluster } from '../raft/cluster.ts';
import { VOLATILE_RAFT } from '../raft/lab.ts';

/** The tests that changed in edition 2, as they were before. */
export const tests = new TestList();

const WORKERS = 3;
/** A slow worker that goes on has reported its task after this time. */
const REPORTED_MS = 1_000;

tests.add(MAPREDUCE, {
  name: 'mapreduce/late-report',
  title: 'a straggler’s late report of a map task does not complete a reduce task',
  property: sequentialEquivalence,
  hint: 'a late report of a map task is taken for that of the reduce task with the same number; a task that is reported twice is counted twice',
  application: 'wc',
  isExtra: true,
  faults: [
    'three map tasks stalled until other workers have redone them and started to reduce',
    'a worker’s completion report for the last reduce task lost',
  ],
  async run({ cluster }) {
    const launchHeld = async (holds: readonly ('map' | 'reduce')[]) => {
      const workers = Array.from({ length: WORKERS }, () => cluster.launch(holds));
      await cluster.untilCalls((tasks) => workers.every((worker) => tasks.lastOf(worker) !== undefined));
      return workers;
    };
    // The slow workers get the later map tasks: reduce tasks of the same numbers are still to be given out when these
    // are reported.
    const others = await launchHeld(['map', 'reduce']);
    const slow = await launchHeld(['map']);
    for (const worker of others) await cluster.release(worker, 'map');
    await cluster.untilCalls((tasks) => others.every((worker) => tasks.lastOf(worker)?.kind === 'reduce'));
    for (const worker of slow) await cluster.release(worker, 'map');
    await cluster.elapse(REPORTED_MS);
    for (const worker of others) await cluster.release(worker, 'reduce');
  },
});

const SPLIT_VOTES_ROUNDS = 2;
/** A server that is alone stands again and again. So many of its timeouts show whether they are all the same. */
const TIMEOUTS = 3;
const TIMEOUT_MS_MAX = 3_000;
const SAME_MS = 0.5;
/** Servers that stand within this time of each other split the vote. */
const LATENCY_MS = [40, 40] as const;
/** Random timeouts end a split after a few elections, each of which may take two seconds. */
const PATIENCE = 4;
const FIRST_ELECTION_MS = 10_000;

tests.add(VOLATILE_RAFT, {
  name: 'raft/election/split-votes',
  title: 'a split vote does not repeat forever',
  property: leaderElection,
  servers: 3,
  isExtra: true,
  faults: [
    'slow links, so that two nearly simultaneous candidates split the vote',
    'clock speeds set so that election timeouts, unless randomized, expire together',
    'leaders disconnected',
  ],
  minimum: { faults: { partition: 2, isolate: SPLIT_VOTES_ROUNDS } },
  async run({ cluster }) {
    cluster.partition();
    const timeoutsMs = await Promise.all(cluster.servers.map((server) => constantTimeoutMs(cluster, server)));
    const [commonMs] = timeoutsMs;
    for (const [position, server] of cluster.servers.entries()) {
      const timeoutMs = timeoutsMs[position];
      if (timeoutMs !== undefined && commonMs !== undefined) cluster.setClock(server, timeoutMs / commonMs);
    }
    cluster.changeLinks({ latencyMs: LATENCY_MS });
    cluster.heal();

    // The timer of this edition changes nothing, but it is an event of the run.
    cluster.world.scheduler.scheduleTask(FIRST_ELECTION_MS, () => {});

    // The followers heard the leader's last heartbeat at the same moment.
    for (let round = 0; round < SPLIT_VOTES_ROUNDS; round++) {
      const leader = await cluster.electedLeader(PATIENCE);
      cluster.disconnect(leader);
      await cluster.electedLeader(PATIENCE);
      cluster.connect(leader);
    }
    await cluster.electedLeader(PATIENCE);
  },
});

/** The election timeout of a server that reaches nobody; undefined when its timeouts differ, or when it never stands. */
async function constantTimeoutMs({ watch, world }: RaftCluster, server: SimNode): Promise<number | undefined> {
  const stoodAtMs: number[] = [];
  while (stoodAtMs.length <= TIMEOUTS) {
    const term = watch.termOf(server);
    if (!(await watch.until(() => watch.termOf(server) > term, TIMEOUT_MS_MAX))) return undefined;
    stoodAtMs.push(world.nowMs);
  }
  const timeoutsMs = stoodAtMs.slice(1).map((atMs, i) => atMs - (stoodAtMs[i] ?? 0));
  const isConstant = Math.max(...timeoutsMs) - Math.min(...timeoutsMs) < SAME_MS;
  return isConstant ? timeoutsMs[0] : undefined;
}

const ENTRIES = 50;
/** A leader needs a few RPCs to find where the log of a lagging server diverges, and a few to send the rest. */
const CATCH_UP_RPCS = 25;
/** The allowance of the first edition for heartbeats and elections. */
const OTHER_RPCS_PER_S = 20;

tests.add(VOLATILE_RAFT, {
  name: 'raft/log/backup',
  title: 'leader backs up quickly over incorrect follower logs',
  property: fastBackup,
  servers: 5,
  faults: ['leaders disconnected with many uncommitted entries'],
  minimum: { commits: 2 * ENTRIES + 2, elections: 3, faults: { isolate: 8 } },
  async run({ cluster }) {
    await cluster.agree();

    // A leader and one follower collect entries that cannot be committed.
    const first = await cluster.electedLeader();
    const [a, b, c, d] = [1, 2, 3, 4].map((steps) => cluster.next(first, steps)) as [
      SimNode,
      SimNode,
      SimNode,
      SimNode,
    ];
    cluster.disconnect(b, c, d);
    await cluster.startMany(first, ENTRIES);
    await cluster.elapse(500);

    // The other three commit as many.
    cluster.disconnect(first, a);
    cluster.connect(b, c, d);
    await agreeMany();

    // One of the three is cut off; the remaining two collect more that cannot be committed.
    const second = await cluster.electedLeader();
    const other = cluster.next(first, 2) === second ? c : b;
    cluster.disconnect(other);
    await cluster.startMany(second, ENTRIES);
    await cluster.elapse(500);

    // The first leader, its follower and the one that was cut off have three different logs.
    cluster.disconnect(...cluster.servers);
    cluster.connect(first, a, other);
    await agreeMany();

    // Everybody is back. The two servers with wrong entries must come up to date quickly.
    const lagging = [b, c, d].filter((server) => server !== other);
    const countRequests = watchRequests(cluster);
    const startMs = cluster.world.nowMs;
    cluster.heal();
    await cluster.agree();
    const seconds = (cluster.world.nowMs - startMs) / 1000;
    const allowed = CATCH_UP_RPCS + Math.floor(OTHER_RPCS_PER_S * seconds);
    for (const server of lagging.filter((each) => countRequests(each) > allowed)) {
      // The hand-out asks for this optimisation in the part on persistence.
      cluster.failBeyondCourse('later part', fastBackup, {
        message: `${server.spec.name} took too many RPCs to catch up`,
        expected: `at most ${allowed} different requests to a server whose last ${ENTRIES} entries conflict with the leader’s`,
        actual: `${countRequests(server)}`,
      });
    }

    async function agreeMany(): Promise<void> {
      for (let i = 0; i < ENTRIES; i++) await cluster.agree();
    }
  },
});

/** Counts the requests to each server from now on. A request that is repeated, as heartbeats are, counts once. */
function watchRequests({ world, servers }: RaftCluster): (server: SimNode) => number {
  const requests = new Map(servers.map((server) => [server, new Set<string>()]));
  world.observers.add({ onArrival: ({ to, args }) => void requests.get(to)?.add(args) });
  return (server) => known(requests.get(server), 'server of the group').size;
}

tests.add(KVRAFT1, { name: 'kvraft1/service/basic', ...genericTest({ clients: 1, servers: 5 }) });

/** The faults come while operations are in progress. */
function genericTest(options: GenericTestOptions): TestDefinition<Kvraft1Scenario> {
  const ROUNDS = 3;
  const { servers, crashes, partitions, keys } = options;
  const allCrash = {
    title: 'restarts',
    fault: 'all servers crashed in each round, while clients wait',
    least: { crash: ROUNDS * servers },
  };
  const definition = genericDefinition(options, {
    restarts: crashes ? [allCrash] : [],
    hasRandomKeys: keys !== undefined,
    // Partitions may hold a client up until the round is over.
    least: { operationsPerClient: ROUNDS * (partitions ? 2 : 5), partitions: 2 * ROUNDS },
  });
  return {
    ...definition,
    run: ({ cluster }) => disturbUnderLoad(cluster, options, (round) => round < ROUNDS),
  };
}

tests.add(KVRAFT1, { name: 'kvraft1/service/concurrent', ...genericTest({ clients: 5, servers: 5 }) });

tests.add(KVRAFT1, {
  name: 'kvraft1/service/unreliable',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/many-partitions-one-client',
  ...genericTest({ clients: 1, servers: 5, partitions: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/many-partitions-many-clients',
  ...genericTest({ clients: 5, servers: 5, partitions: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/persist-one-client',
  ...genericTest({ clients: 1, servers: 5, crashes: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/persist-concurrent',
  ...genericTest({ clients: 5, servers: 5, crashes: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/persist-concurrent-unreliable',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, crashes: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/persist-partition',
  ...genericTest({ clients: 5, servers: 5, crashes: true, partitions: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/persist-partition-unreliable',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, crashes: true, partitions: true }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/service/persist-partition-unreliable-linearizable',
  ...genericTest({
    clients: 15,
    servers: 7,
    isUnreliable: true,
    crashes: true,
    partitions: true,
    keys: 100,
    burst: { operations: 15, everyMs: 400 },
  }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/snapshot-recover',
  ...genericTest({ clients: 1, servers: 5, crashes: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/snapshot-recover-many-clients',
  ...genericTest({
    clients: 20,
    servers: 5,
    crashes: true,
    maxRaftState: 1_000,
    burst: { operations: 20, everyMs: 500 },
  }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/snapshot-unreliable',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/snapshot-unreliable-recover',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, crashes: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, crashes: true, partitions: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1, {
  name: 'kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable',
  ...genericTest({
    clients: 15,
    servers: 7,
    isUnreliable: true,
    crashes: true,
    partitions: true,
    keys: 100,
    maxRaftState: 1_000,
    burst: { operations: 15, everyMs: 400 },
  }),
});
