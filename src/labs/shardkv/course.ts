import { durableWrites, linearizability } from '../../testkit/contract/services.ts';
import { shardDeletion, shardsAreSpread, unaffectedShards } from '../../testkit/contract/sharding.ts';
import { background, expectSizes, TestList, within } from '../../testkit/verbs.ts';
import { appendToOwnKey, ClientLoad, type Step } from './client-load.ts';
import { read, type ShardKvCluster } from './cluster.ts';
import { shardProgress } from './contract.ts';
import { KEYS, KnownKeys, putKeys } from './known-keys.ts';
import { SHARDKV } from './lab.ts';
import { DELETION_KEYS, HOT_KEYS, NEXT_ANSWER_MS, STORED_MAX_BYTES, VALUE_BYTES } from './limits.ts';

/** The course's tests of the sharded service, in its order. */
export const tests = new TestList(SHARDKV, 'shardkv', { goName: 'Test<name>', hasMainClerk: true });

/** Each has a key of its own. */
const CLIENTS = KEYS;

tests.add('static-shards', 'static shards: with one group down, only the other group’s keys are served', {
  goNameIn: { 2024: 'TestStaticShards5A' },
  property: shardsAreSpread,
  minimum: { operations: 3.5 * KEYS, faults: { crash: 3, restart: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    await cluster.join(101);
    const known = await putKeys(cluster, { bytes: 20 });
    await known.check();

    expectSizes(cluster);
    await askAll(cluster, known);
    await known.check();
  },
});

/** One group is down. The keys of the other group are there, and nobody else answers for the rest. */
async function askAll(cluster: ShardKvCluster, known: KnownKeys): Promise<void> {
  cluster.group(101).crashAll();
  const afterEvent = cluster.world.event;
  const answered: string[] = [];
  const ask = async (key: string) => (await read(cluster.clerk(), key)).key;
  const waiting = new Map(known.keys.map((key) => [key, background(ask(key))]));
  for (;;) {
    const key = await within(cluster.world, NEXT_ANSWER_MS, Promise.race(waiting.values()));
    if (key === undefined) break;
    answered.push(key);
    waiting.delete(key);
  }
  cluster.expectLinearizable();
  if (answered.length !== KEYS / 2) {
    cluster.fail(answered.length < KEYS / 2 ? shardProgress : shardsAreSpread, {
      kind: 'gets-while-down',
      gid: 101,
      afterEvent,
      gets: KEYS,
      answered,
      due: { answers: KEYS / 2, pauseMs: NEXT_ANSWER_MS },
    });
  }
  cluster.group(101).restartAll();
}

tests.add('join-leave', 'join then leave', {
  goNameIn: { 2024: 'TestJoinLeave5B' },
  property: durableWrites,
  minimum: { operations: 7 * KEYS, faults: { crash: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = await putKeys(cluster);
    await known.check();

    await cluster.join(101);
    await known.checkAndAppend();
    await cluster.leave(100);
    await known.checkAndAppend();

    await cluster.sleep(1_000);
    expectSizes(cluster);
    cluster.group(100).crashAll();
    await known.check();
  },
});

const SNAPSHOT_KEYS = 30;

tests.add('snapshot', 'snapshots, join, and leave', {
  goNameIn: { 2024: 'TestSnapshot5B' },
  property: durableWrites,
  maxRaftState: 1000,
  minimum: { operations: 8 * SNAPSHOT_KEYS, faults: { crash: 9, restart: 9 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = await putKeys(cluster, { count: SNAPSHOT_KEYS, bytes: 20, appendBytes: 20 });
    await known.check();

    await cluster.join(101);
    await cluster.join(102);
    await cluster.leave(100);
    await known.checkAndAppend();
    await cluster.leave(101);
    await cluster.join(100);
    await known.checkAndAppend();
    await cluster.sleep(1_000);
    await known.check();
    await cluster.sleep(1_000);
    expectSizes(cluster);

    for (const group of cluster.groups.values()) group.crashAll();
    for (const group of cluster.groups.values()) group.restartAll();
    await known.check();
  },
});

tests.add('miss-change', 'servers miss configuration changes', {
  goNameIn: { 2024: 'TestMissChange5B' },
  property: durableWrites,
  maxRaftState: 1000,
  minimum: { operations: 10 * KEYS, faults: { crash: 6, restart: 6 } },
  async run({ cluster }) {
    const ofEachGroup = (me: number) => [...cluster.groups.values()].map(({ servers }) => servers[me]!);
    await cluster.join(100);
    const known = await putKeys(cluster, { bytes: 20, appendBytes: 20 });
    await known.check();

    await cluster.join(101);
    cluster.crash(...ofEachGroup(0));
    await cluster.join(102);
    await cluster.leave(101);
    await cluster.leave(100);
    await known.checkAndAppend();
    await cluster.join(101);
    await known.checkAndAppend();
    cluster.restart(...ofEachGroup(0));
    await known.checkAndAppend();
    await cluster.sleep(2_000);

    cluster.crash(...ofEachGroup(1));
    await cluster.join(100);
    await cluster.leave(102);
    await known.checkAndAppend();
    cluster.restart(...ofEachGroup(1));
    await known.check();
  },
});

tests.add('concurrent-1', 'concurrent puts and configuration changes', {
  isLong: true,
  goNameIn: { 2024: 'TestConcurrent1_5B' },
  property: durableWrites,
  maxRaftState: 100,
  minimum: { operations: 3 * CLIENTS, faults: { crash: 9, restart: 9 } },
  async run({ cluster }) {
    await cluster.join(100);
    await putKeys(cluster);
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 10 }, appendToOwnKey);

    await cluster.sleep(150);
    await cluster.join(101);
    await cluster.sleep(500);
    await cluster.join(102);
    await cluster.sleep(500);
    await cluster.leave(100);

    for (const [gid, group] of cluster.groups) {
      group.crashAll();
      if (gid !== 102) await cluster.sleep(100);
    }
    await cluster.leave(102);
    await cluster.sleep(100);
    for (const group of cluster.groups.values()) group.restartAll();
    await cluster.sleep(100);

    await cluster.join(100);
    await cluster.leave(101);
    await cluster.sleep(500);
    await cluster.join(101);
    await cluster.sleep(1_000);
    await load.stop(0);
    await cluster.readAll();
  },
});

tests.add('concurrent-2', 'more concurrent puts and configuration changes', {
  isLong: true,
  goNameIn: { 2024: 'TestConcurrent2_5B' },
  property: durableWrites,
  minimum: { operations: 3 * CLIENTS, faults: { crash: 6, restart: 6 } },
  async run({ cluster }) {
    const stormMs = 3_000;
    await cluster.join(101);
    await cluster.join(100);
    await cluster.join(102);
    await putKeys(cluster, { bytes: 1 });
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 50 }, appendToOwnKey);

    await cluster.leave(100);
    await cluster.leave(102);
    await cluster.sleep(stormMs);
    await cluster.join(100);
    await cluster.join(102);
    await cluster.leave(101);
    await cluster.sleep(stormMs);
    await cluster.join(101);
    await cluster.leave(100);
    await cluster.leave(102);
    await cluster.sleep(stormMs);

    cluster.group(101).crashAll();
    cluster.group(102).crashAll();
    await cluster.sleep(1_000);
    cluster.group(101).restartAll();
    cluster.group(102).restartAll();
    await cluster.sleep(2_000);
    await load.stop(0);
    await cluster.readAll();
  },
});

const DURATION_MS = 12_000;

tests.add('concurrent-3', 'concurrent configuration change and restart', {
  isLong: true,
  goNameIn: { 2020: 'TestChallenge1Concurrent', 2024: 'TestConcurrent3_5B' },
  points: 2,
  property: durableWrites,
  maxRaftState: 300,
  minimum: { operations: 3 * CLIENTS, faults: { crash: 45, restart: 45 } },
  async run({ cluster }) {
    await cluster.join(100);
    await putKeys(cluster, { bytes: 1 });
    const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 40 }, appendToOwnKey);

    const endMs = cluster.world.nowMs + DURATION_MS;
    while (cluster.world.nowMs < endMs) {
      await cluster.join(102);
      await cluster.join(101);
      await cluster.sleep(cluster.random.int(0, 899));
      for (const group of cluster.groups.values()) group.crashAll();
      for (const group of cluster.groups.values()) group.restartAll();
      await cluster.sleep(cluster.random.int(0, 899));
      await cluster.leave(101);
      await cluster.leave(102);
      await cluster.sleep(cluster.random.int(0, 899));
    }
    await cluster.sleep(2_000);
    await load.stop(0);
    await cluster.readAll();
  },
});

tests.add('unreliable-1', 'unreliable 1: writes survive joins and leaves on a lossy network', {
  goNameIn: { 2024: 'TestUnreliable1_5B' },
  property: durableWrites,
  maxRaftState: 100,
  isUnreliable: true,
  minimum: { operations: 7 * KEYS },
  async run({ cluster }) {
    await cluster.join(100);
    const known = await putKeys(cluster);
    await cluster.join(101);
    await cluster.join(102);
    await cluster.leave(100);
    await known.checkAndAppend();
    await known.checkAndAppend();
    await cluster.join(100);
    await cluster.leave(101);
    await known.check();
    await known.check();
  },
});

tests.add('unreliable-2', 'unreliable 2: concurrent appends survive shard moves on a lossy network', {
  isLong: true,
  goNameIn: { 2024: 'TestUnreliable2_5B' },
  property: durableWrites,
  maxRaftState: 100,
  isUnreliable: true,
  minimum: { operations: 3 * CLIENTS },
  async run({ cluster }) {
    await changeUnderLoad(cluster, appendToOwnKey);
    await cluster.readAll();
  },
});

/** Makes six configurations while clients go on. Every group gets shards, loses them, and gets some again. */
async function changeUnderLoad(cluster: ShardKvCluster, step: Step): Promise<void> {
  await cluster.join(100);
  await putKeys(cluster);
  const load = new ClientLoad(cluster, { clients: CLIENTS, pauseMs: 0 }, step);
  await cluster.sleep(150);
  await cluster.join(101);
  await cluster.sleep(500);
  await cluster.join(102);
  await cluster.sleep(500);
  await cluster.leave(100);
  await cluster.sleep(500);
  await cluster.leave(101);
  await cluster.sleep(500);
  await cluster.join(101);
  await cluster.join(100);
  await cluster.sleep(2_000);
  cluster.faults.inject({ kind: 'network-mode', isReliable: true });
  await load.stop(0);
}

tests.add('unreliable-3', 'unreliable 3: operations are linearizable as shards move on a lossy network', {
  isLong: true,
  goNameIn: { 2024: 'TestUnreliable3_5B' },
  points: 2,
  property: linearizability,
  maxRaftState: 100,
  isUnreliable: true,
  minimum: { operations: 2 * CLIENTS },
  async run({ cluster }) {
    const { random } = cluster;
    await changeUnderLoad(cluster, (clerk, client, n) => {
      const key = String(random.int(0, KEYS - 1));
      const text = `x ${client} ${n} y`;
      const draw = random.float();
      if (draw < 0.5) return clerk.append(key, text);
      return draw < 0.55 ? clerk.put(key, text) : clerk.get(key);
    });
    // The course's test reads nothing more. The final phase does.
  },
});

tests.add('challenge-1-delete', 'shard deletion (challenge 1)', {
  points: 2,
  isChallenge: true,
  property: shardDeletion,
  maxRaftState: 1,
  minimum: { operations: DELETION_KEYS + 9 * HOT_KEYS },
  async run({ cluster }) {
    await cluster.join(100);
    const known = new KnownKeys(cluster, DELETION_KEYS);
    const hot = known.keys.slice(0, HOT_KEYS);
    await known.put(VALUE_BYTES);
    await known.check(hot);

    for (let round = 0; round < 2; round++) {
      await cluster.join(101);
      await cluster.leave(100);
      await cluster.join(102);
      await cluster.sleep(3_000);
      await known.check(hot);
      await cluster.leave(101);
      await cluster.join(100);
      await cluster.leave(102);
      await cluster.sleep(3_000);
      await known.check(hot);
    }

    await cluster.join(101);
    await cluster.join(102);
    for (let pause = 0; pause < 3; pause++) {
      await cluster.sleep(1_000);
      await known.check(hot);
    }

    const stored = cluster.storedBytes;
    if (stored > STORED_MAX_BYTES) {
      cluster.failOrWarn(shardDeletion, {
        kind: 'saves-too-much',
        nodes: cluster.servers.map(({ spec }) => spec.name),
        part: 'both',
        bytes: stored,
        mostBytes: STORED_MAX_BYTES,
      });
    }
    await known.check();
  },
});

tests.add('challenge-2-unaffected', 'unaffected shard access (challenge 2): shards that do not move stay available', {
  points: 2,
  isChallenge: true,
  property: unaffectedShards,
  maxRaftState: 100,
  isUnreliable: true,
  minimum: { operations: 3 * KEYS, faults: { crash: 3 } },
  async run({ cluster }) {
    await cluster.join(100);
    const known = await putKeys(cluster, { bytes: 3 });
    await cluster.join(101);
    const shards = await cluster.shardsOf(101);
    const owned = known.in(shards);
    await cluster.sleep(1_000);
    // The course's test takes the numbers of the shards for keys, so these puts do not wait for all of the shards.
    await known.put(3, [...shards].map(String));

    // Group 101 gets the other shards too, which can never arrive. Its own shards must not wait for them.
    cluster.group(100).crashAll();
    await cluster.leave(100);
    await cluster.sleep(1_000);
    return known.checkAndReplace(owned, unaffectedShards);
  },
});

tests.add('challenge-2-partial', 'partial migration shard access (challenge 2): a shard is served once it arrives', {
  points: 2,
  isChallenge: true,
  property: unaffectedShards,
  maxRaftState: 100,
  isUnreliable: true,
  minimum: { operations: KEYS + 9, faults: { crash: 3 } },
  async run({ cluster }) {
    await cluster.join(100, 101, 102);
    await cluster.sleep(1_000);
    const known = await putKeys(cluster, { bytes: 3 });
    const arriving = known.in(await cluster.shardsOf(102));

    // Group 101 gets all shards. Those of group 102 arrive, and those of group 100 never do.
    cluster.group(100).crashAll();
    await cluster.leave(100, 102);
    await cluster.sleep(1_000);
    return known.checkAndReplace(arriving, unaffectedShards);
  },
});
