import { known } from '../../../base/assert.ts';
import { key2shard } from '../../../sdk/shardkv1.ts';
import { knownOutcome } from '../../../testkit/contract/kvsrv.ts';
import { linearizability } from '../../../testkit/contract/services.ts';
import { unaffectedShards } from '../../../testkit/contract/sharding.ts';
import { situation } from '../../../testkit/fault-points/situation.ts';
import { certainRefusal } from '../../../testkit/key-value/versioned/certain-refusal.ts';
import { background } from '../../../testkit/lab-test/background.ts';
import type { ShortRuns } from '../../../testkit/lab-test/lab-test.ts';
import { joinAndLeave, workOnAllShards } from '../clients.ts';
import type { Shardkv1Cluster } from '../cluster.ts';
import { changesEnd, shardProgress } from '../contract.ts';
import { type Controller, FIRST_GID, nextConfig, wrongConfig } from '../controller.ts';
import { SHARDKV1 } from '../lab.ts';
import { CONTROLLERS, LEAST_SHARE, MOST_WORK_MS } from '../limits.ts';
import { gidsOf } from '../search/config-log.ts';

/** Writes keys in all shards, and lets a second group join. */
async function spreadOverTwo(cluster: Shardkv1Cluster, controller: Controller) {
  const values = await cluster.putAll();
  cluster.start(2);
  return { values, config: await cluster.changed(controller.join(2)) };
}

const leaveUnderClerk = situation(SHARDKV1, {
  what: 'the group that served a clerk’s last request leaves and shuts down',
  property: shardProgress,
  groups: 2,
  async run({ cluster, controller }) {
    const { values, config } = await spreadOverTwo(cluster, controller);
    const key = cluster.random.pick([...values.keys()]);
    const clerk = cluster.clerk();
    await cluster.soon(clerk.get(key));
    const gid = known(config.shards[key2shard(key)], 'owner of a shard');
    await cluster.changed(controller.leave(gid));
    cluster.group(gid).crashAll();
    await cluster.soon(clerk.get(key));
  },
});

const CALM_MS = 1_000;
const CHANGES_MS = 4_000;

const undelayedGets = situation(SHARDKV1, {
  what: 'a third group joins and leaves without a pause, and gets must be half as fast as before',
  property: unaffectedShards,
  groups: 3,
  run: ({ cluster, controller }) => expectUndelayedGets(cluster, controller),
});

/** @throws PropertyViolated when gets of shards that stay are much slower while the configuration changes. */
async function expectUndelayedGets(cluster: Shardkv1Cluster, controller: Controller): Promise<void> {
  cluster.start(3);
  const { values, config } = await spreadOverTwo(cluster, controller);
  // The group joins and leaves without a pause. What it never gets stays where it is.
  const joined = nextConfig(config, { ...config.groups, 3: cluster.namesOf(3) });
  const staysAt = (gid: number, key: string) => [config, joined].every(({ shards }) => shards[key2shard(key)] === gid);
  const unmoved = gidsOf(config).flatMap((gid) => [...values.keys()].filter((key) => staysAt(gid, key)));
  const clerk = cluster.clerk();
  const getUntil = async (endMs: number) => {
    let gets = 0;
    for (; cluster.world.nowMs < endMs; gets++)
      await cluster.soon(clerk.get(known(unmoved[gets % unmoved.length], 'key that stays where it is')));
    return gets;
  };
  const calmGets = await getUntil(cluster.world.nowMs + CALM_MS);

  const endMs = cluster.world.nowMs + CHANGES_MS;
  const change = async () => {
    while (cluster.world.nowMs < endMs) {
      await controller.assign(joined);
      await controller.assign(config);
    }
  };
  const afterEvent = cluster.world.event;
  const changing = background(change());
  const gets = await getUntil(endMs);
  await cluster.changed(changing);
  const least = Math.floor((calmGets * CHANGES_MS * LEAST_SHARE) / CALM_MS);
  if (gets >= least) return;
  cluster.failOrWarn(unaffectedShards, {
    kind: 'too-few-gets',
    clerk: clerk.node.spec.name,
    afterEvent,
    count: gets,
    least,
    withinMs: CHANGES_MS,
  });
}

const CLIENTS = 10;
const JOINING = 4;
/** One way within a group. While it commits a freeze, more puts enter its log. A call still takes less than 50 ms. */
const SLOW_MS = [10, 20] as const;

function busyShards(isUnreliable: boolean): ShortRuns {
  return situation(SHARDKV1, {
    what: `clients write keys of all shards while ${JOINING} groups join and leave${isUnreliable ? ', and messages are lost' : ', and commit slowly'}`,
    property: linearizability,
    isUnreliable,
    groups: 1 + JOINING,
    run({ cluster, controller }) {
      const slowDown = (gid: number) => {
        if (!isUnreliable) cluster.group(gid).changeLinks({ latencyMs: SLOW_MS });
      };
      slowDown(FIRST_GID);
      return workOnAllShards(cluster, CLIENTS, () => joinAndLeave(cluster, controller, slowDown));
    },
  });
}

const staleVersion = situation(SHARDKV1, {
  what: 'a client sends a put with a stale version, on a network without faults',
  property: knownOutcome,
  groups: 1,
  run: ({ cluster }) => certainRefusal(cluster),
});

export const GROUP_SITUATIONS: readonly ShortRuns[] = [
  staleVersion,
  leaveUnderClerk,
  busyShards(false),
  busyShards(true),
  undelayedGets,
];

export const contest: ShortRuns = situation(SHARDKV1, {
  what: 'four controllers let a group each join and leave, without a pause',
  property: changesEnd,
  groups: 1 + CONTROLLERS,
  async run({ cluster, controller }) {
    const values = await cluster.putAll();
    await changeConcurrently(cluster, controller);
    await cluster.expectAll(values);
  },
});

/** @throws PropertyViolated when controllers that work at the same time keep each other from changing anything. */
async function changeConcurrently(cluster: Shardkv1Cluster, controller: Controller): Promise<void> {
  const WORK_MS = 2_000;
  const { num: first } = await cluster.changed(controller.query());
  const startMs = cluster.world.nowMs;
  let configurations = 0;
  const goesOn = () => {
    const workedMs = cluster.world.nowMs - startMs;
    return workedMs < WORK_MS || (configurations < CONTROLLERS && workedMs < MOST_WORK_MS);
  };
  const work = cluster.gids.slice(1).map(async (gid) => {
    cluster.start(gid);
    const own = cluster.newController();
    await own.initController();
    while (goesOn()) {
      const next = await own.join(gid);
      configurations = Math.max(configurations, next.num - first);
      await own.leave(gid);
    }
  });
  await cluster.changed(Promise.all(work), MOST_WORK_MS + 60_000);
  const config = await cluster.changed(controller.query());
  if (config.num - first + 1 < CONTROLLERS) {
    cluster.fail(changesEnd, wrongConfig(config, { leastNum: first + CONTROLLERS - 1 }));
  }
}
