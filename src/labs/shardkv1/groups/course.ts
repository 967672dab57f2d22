import { key2shard, type ShardConfig } from '../../../sdk/shardkv1.ts';
import { durableWrites, linearizability } from '../../../testkit/contract/services.ts';
import { shardDeletion, shardsAreSpread, unaffectedShards } from '../../../testkit/contract/sharding.ts';
import { endsWithin, outlineOf, scenario, type TestDefinition, TestList, within } from '../../../testkit/verbs.ts';
import { joinAndLeave, KEY, raceOnOneKey, workOnAllShards } from '../clients.ts';
import { KEYS, type KnownValues, type Shardkv1Cluster } from '../cluster.ts';
import { configChanges } from '../contract.ts';
import { type Controller, FIRST_GID, firstConfig, nextConfig, wrongConfig } from '../controller.ts';
import { SHARDKV1, SHARDKV1_COURSE, type Shardkv1Scenario } from '../lab.ts';
import { GETS_MIN, GETS_MS, PROGRESS_GETS_MS, SLACK_BYTES } from '../limits.ts';
import { isMember, ShardTester } from '../shard-tester.ts';

/** The course's tests of shard groups, in its order. */
export const tests = new TestList(SHARDKV1_COURSE, 'shardkv1/groups', { goName: 'Test<name><part>' });

tests.add('init-query', 'Init and Query: a new controller reads the stored initial configuration', {
  property: configChanges,
  groups: 0,
  run: ({ cluster, controller }) => expectFirstConfig(cluster, controller),
  end(cluster, phase) {
    phase.stage('another controller reads the initial configuration');
    return expectFirstConfig(cluster, cluster.newController());
  },
});

async function expectFirstConfig(cluster: Shardkv1Cluster, controller: Controller): Promise<void> {
  const config = await cluster.changed(controller.query());
  const { num, shards, groups } = config;
  const gids = Object.keys(groups).join(', ');
  if (num === 1 && shards.every((gid) => gid === FIRST_GID) && gids === String(FIRST_GID)) return;
  cluster.fail(configChanges, wrongConfig(config, outlineOf(firstConfig([]))));
}

tests.add('static-one-shard-group', 'one shard group', {
  property: durableWrites,
  groups: 1,
  minimum: { operations: 3 * KEYS, faults: { crash: 1 } },
  async run({ cluster }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.expectValues();
    const { world } = cluster;
    if (world.isGo && world.variation.year !== 2025)
      await cluster.soon(world.call(tester.clerk.node, 'getClerk', [FIRST_GID]));
    const group = cluster.group(FIRST_GID);
    group.crash(await group.checkOneLeader());
    await tester.expectValues();
  },
});

tests.add('join-basic', 'a group joins', {
  property: shardsAreSpread,
  groups: 2,
  minimum: { operations: 3 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const { num } = await tester.wait(controller.query());
    await tester.join(controller, 2);
    await tester.expectNumber(controller, num + 1);
    for (const gid of [1, 2]) {
      await tester.expectSharded(gid);
      await tester.expectValues();
    }
  },
});

const VALUE_BYTES = 1_000;

/**
 * The reads must fill each group's log until its next snapshot. The original has five, but our `labgob` gives registered
 * types shorter names, so the entry of a get has about two thirds of its size there.
 */
const READS = 10;

tests.add('delete-basic', 'delete: a group deletes the shards that have moved to another group', {
  property: shardDeletion,
  groups: 2,
  maxRaftState: 10_000,
  minimum: { operations: (1 + READS) * KEYS },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster, VALUE_BYTES);
    const mostBytes = cluster.snapshots.bytes + SLACK_BYTES;
    await tester.join(controller, 2);
    for (let read = 0; read < READS; read++) await tester.expectValues();
    const after = cluster.snapshots;
    if (after.bytes <= mostBytes) return;
    cluster.failOrWarn(shardDeletion, { kind: 'saves-too-much', ...after, part: 'snapshot', mostBytes });
  },
});

tests.add('join-leave-basic', 'basic groups join/leave', {
  property: durableWrites,
  groups: 2,
  minimum: { operations: 4 * KEYS, faults: { crash: 9 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.join(controller, 2);
    await tester.expectSharded(1);
    await tester.expectValues();

    await tester.wait(controller.leave(1));
    if (isMember(await tester.wait(controller.query()), 1)) tester.failMembership(controller, 1);
    cluster.group(1).crashAll();
    await tester.expectValues();

    cluster.group(1).restartAll();
    await tester.wait(controller.join(1));
    await tester.expectValues();
    await tester.expectSharded(2);
  },
});

const JOINING = 8;

/** Eight groups join, one of them is down for a while, and they leave (Go: `joinLeave5A`). */
const MANY_JOIN_LEAVE: TestDefinition<Shardkv1Scenario> = {
  property: durableWrites,
  groups: 1 + JOINING,
  faults: ['one group down for a while', 'groups shut down when they have left'],
  minimum: { operations: 3 * KEYS },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const gids = await tester.joinNew(controller, JOINING);
    await tester.expectSharded(2);
    await tester.expectValues();
    await tester.leaveAll(controller, gids);
    await tester.expectValues();
  },
};

tests.add('many-join-leave-reliable', 'many groups join/leave', MANY_JOIN_LEAVE);

tests.add('many-join-leave-unreliable', 'many groups join/leave, unreliable net', {
  ...MANY_JOIN_LEAVE,
  isUnreliable: true,
});

tests.add('shutdown', 'shutdown: data survives a crash and restart of all groups', {
  holdRuns: 1,
  property: durableWrites,
  groups: 3,
  minimum: { operations: 3 * KEYS, faults: { crash: 9, restart: 9 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.joinNew(controller, 2);
    await tester.expectSharded(2);
    await tester.expectValues();
    for (const group of cluster.groups.values()) group.crashAll();
    for (const group of cluster.groups.values()) group.restartAll();
    await tester.expectValues();
  },
  withHolds: scenario(SHARDKV1, {
    groups: 3,
    minimum: { operations: 2 * KEYS, faults: { crash: 9, restart: 9 } },
    async run({ cluster, controller }) {
      const values = await cluster.putAll();
      cluster.start(2, 3);
      await cluster.changed(controller.join(2, 3));
      const groups = [...cluster.groups.values()];
      for (const group of groups) group.crashAll();
      for (const group of groups) group.restartAll();
      await cluster.expectAll(values);
    },
  }),
});

tests.add('progress-shutdown', 'running groups make progress while others are down', {
  property: unaffectedShards,
  groups: 5,
  minimum: { operations: KEYS, faults: { crash: 6 } },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    const gids = await tester.joinNew(controller, 4);
    for (const gid of gids.slice(0, 2)) cluster.group(gid).crashAll();
    const { shards } = await tester.wait(controller.query());
    const running = new Set<number | undefined>(gids.slice(2));
    const served = new Map([...tester.values].filter(([key]) => running.has(shards[key2shard(key)])));
    const countGets = tester.countGets();
    if (await endsWithin(cluster.world, GETS_MS, tester.expectValues(served))) return;
    cluster.failOrWarn(unaffectedShards, {
      kind: 'too-few-gets',
      ...countGets(),
      least: served.size,
      withinMs: GETS_MS,
    });
  },
});

const PROGRESS_GROUPS = 4;
/** A join and a leave take at least 0.4 s, and go on while the gets do. */
const ROUNDS_MAX = (2 * PROGRESS_GETS_MS) / 400 + 1;

tests.add('progress-join', 'progress during a configuration change', {
  isLong: true,
  property: unaffectedShards,
  groups: 1 + PROGRESS_GROUPS + ROUNDS_MAX,
  minimum: { operations: KEYS + GETS_MIN },
  async run({ cluster, controller }) {
    const tester = await ShardTester.withValues(cluster);
    await tester.joinNew(controller, PROGRESS_GROUPS);
    const staying = stayingValues(tester.values, await tester.wait(controller.query()));
    let isOver = false;
    const change = async () => {
      while (!isOver) {
        const gid = tester.newGid();
        await tester.join(controller, gid);
        await tester.leave(controller, gid);
      }
    };
    const read = async () => {
      await expectEnoughGets(tester, staying);
      isOver = true;
    };
    await Promise.all([change(), read()]);
  },
});

/** The keys whose shards stay when one more group leaves again, at the groups that get its shards. */
function stayingValues(values: KnownValues, config: ShardConfig): KnownValues {
  const joined = nextConfig(config, { ...config.groups, [2 + PROGRESS_GROUPS]: [] });
  const { shards } = nextConfig(joined, config.groups);
  const stays = (shard: number) => shards[shard] === joined.shards[shard];
  const takers = new Set<number | undefined>(shards.filter((_, shard) => !stays(shard)));
  return new Map([...values].filter(([key]) => stays(key2shard(key)) && takers.has(shards[key2shard(key)])));
}

async function expectEnoughGets(tester: ShardTester, values: KnownValues): Promise<void> {
  const { cluster } = tester;
  const { world } = cluster;
  const endMs = world.nowMs + PROGRESS_GETS_MS;
  const read = async () => {
    let gets = 0;
    for (; world.nowMs < endMs; gets += values.size) {
      const startMs = world.nowMs;
      await tester.expectValues(values);
      // A clerk that answers from its memory would keep the clock from advancing.
      if (world.nowMs === startMs) await cluster.sleep(100);
    }
    return gets;
  };
  const countGets = tester.countGets();
  const gets = await within(world, 2 * PROGRESS_GETS_MS, read());
  if (gets !== undefined && gets >= GETS_MIN) return;
  const counted = countGets();
  // The round of gets that is in progress has to finish, too.
  const limit =
    gets === undefined
      ? {
          least: Math.max(GETS_MIN, counted.count + values.size - (counted.count % values.size)),
          withinMs: 2 * PROGRESS_GETS_MS,
        }
      : { least: GETS_MIN, withinMs: PROGRESS_GETS_MS };
  cluster.failOrWarn(unaffectedShards, { kind: 'too-few-gets', ...counted, ...limit });
}

const WORK_MS = 20_000;

tests.add('one-concurrent-clerk-reliable', 'one concurrent clerk: it sends requests while groups join and leave', {
  holdRuns: 1,
  ...concurrentClerksTest(1),
  withHolds: scenario(SHARDKV1, {
    groups: 9,
    minimum: { operations: 10 },
    run: ({ cluster, controller }) => workOnAllShards(cluster, 1, () => joinAndLeave(cluster, controller)),
  }),
});

/** Clients write one key while eight groups join and leave (Go: `concurrentClerk`). */
function concurrentClerksTest(clients: number): TestDefinition<Shardkv1Scenario> {
  return {
    property: linearizability,
    isLong: true,
    groups: 1 + JOINING,
    faults: ['groups shut down when they have left'],
    minimum: { operations: 2 * clients },
    run: ({ cluster, controller }) =>
      raceOnOneKey(cluster, { clients, forMs: WORK_MS }, async (racing) => {
        const tester = new ShardTester(cluster);
        const gids = Array.from({ length: JOINING }, () => tester.newGid());
        let config = firstConfig([]);
        for (const [turn, gid] of [...gids, ...gids].entries()) {
          const isJoining = turn < JOINING;
          const { [gid]: _, ...others } = config.groups;
          const next = nextConfig(config, isJoining ? { ...others, [gid]: [] } : others);
          const change = isJoining ? tester.join(controller, gid) : tester.leave(controller, gid);
          const movesKey = next.shards[key2shard(KEY)] !== config.shards[key2shard(KEY)];
          await (movesKey ? racing.hurryDuring(change) : change);
          config = next;
        }
      }),
  };
}

tests.add(
  'one-concurrent-clerk-unreliable',
  'one concurrent clerk, unreliable net: requests while groups join and leave',
  {
    ...concurrentClerksTest(1),
    isUnreliable: true,
  },
);

tests.add('many-concurrent-clerk-reliable', 'many concurrent clerks', concurrentClerksTest(10));

tests.add('many-concurrent-clerk-unreliable', 'many concurrent clerks, unreliable net', {
  ...concurrentClerksTest(10),
  isUnreliable: true,
  points: 2,
});
