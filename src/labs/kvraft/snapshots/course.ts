import { catchUpBySnapshot, smallSnapshots } from '../../../contract/replicated.ts';
import {
  ELECTION_MS,
  expectSizes,
  expectSmallSnapshots,
  type SimNode,
  settle,
  TestList,
} from '../../../testkit/verbs.ts';
import type { KvCluster } from '../cluster.ts';
import { genericTest } from '../generic-test.ts';
import { KVRAFT } from '../lab.ts';
import { speedTest } from '../speed-test.ts';

/** The course's tests of the key/value service with snapshots, in its order. */
export const tests = new TestList();

const PUTS = 50;
/** The log of all puts would be longer than a trimmed log may be. */
const VALUE_CHARS = 150;

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-rpc',
  title: 'InstallSnapshot RPC: a lagging server catches up from a snapshot',
  goName: 'TestSnapshotRPC<part>',
  property: catchUpBySnapshot,
  servers: 3,
  maxRaftState: 1000,
  minimum: { operations: PUTS + 12, faults: { partition: 3 } },
  run: ({ cluster }) => lagAndCatchUp(cluster, { isLong: false }),
  async ensurePremise(cluster, phase) {
    if (cluster.log.installedBy(...cluster.servers) > 0) return;
    phase.stage(`no snapshot was installed yet, so a server misses ${PUTS} values of ${VALUE_CHARS} characters`);
    await settle(cluster);
    await lagAndCatchUp(cluster, { isLong: true });
  },
});

/** @param isLong false for the course's values, which are so short that a log may hold them all. */
async function lagAndCatchUp(cluster: KvCluster, { isLong }: { isLong: boolean }): Promise<void> {
  const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
  const textOf = (i: number) => String(i).padEnd(isLong ? VALUE_CHARS : 0, '.');
  const installed = cluster.log.installedBy(third);
  const sinceMs = cluster.world.nowMs;
  const everywhere = cluster.clerk();
  await cluster.soon(everywhere.put('a', 'A'));
  await cluster.expectValue(everywhere, 'a', 'A');

  cluster.partition([first, second], [third]);
  const withoutThird = cluster.clerk([first, second]);
  for (let i = 0; i < PUTS; i++) await cluster.soon(withoutThird.put(String(i), textOf(i)));
  await cluster.sleep(ELECTION_MS);
  await cluster.soon(withoutThird.put('b', 'B'));
  expectSizes(cluster);

  // Nothing is committed now without the server that has missed so much.
  cluster.partition([first, third], [second]);
  const withThird = cluster.clerk([first, third]);
  await cluster.soon(withThird.put('c', 'C'));
  await cluster.soon(withThird.put('d', 'D'));
  await cluster.expectValue(withThird, 'a', 'A');
  await cluster.expectValue(withThird, 'b', 'B');
  await cluster.expectValue(withThird, '1', textOf(1));
  await cluster.expectValue(withThird, String(PUTS - 1), textOf(PUTS - 1));
  if (isLong && cluster.log.isObserving && cluster.log.installedBy(third) === installed) {
    cluster.fail(catchUpBySnapshot, {
      kind: 'no-snapshot-delivered',
      node: third.spec.name,
      sinceMs,
    });
  }

  cluster.heal();
  await cluster.soon(everywhere.put('e', 'E'));
  await cluster.expectValue(everywhere, 'c', 'C');
  await cluster.expectValue(everywhere, 'e', 'E');
  await cluster.expectValue(everywhere, '1', textOf(1));
}

const ROUNDS = 200;

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-size',
  title: 'snapshot size is reasonable',
  goName: 'TestSnapshotSize<part>',
  property: smallSnapshots,
  servers: 3,
  maxRaftState: 1000,
  minimum: { operations: 4 * ROUNDS },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    for (let round = 0; round < ROUNDS; round++) {
      for (const value of ['0', '1']) {
        await cluster.soon(clerk.put('x', value));
        await cluster.expectValue(clerk, 'x', value);
      }
    }
    expectSizes(cluster);
    expectSmallSnapshots(cluster);
  },
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/speed',
  goName: 'TestSpeed<part>',
  isLong: true,
  since: 2021,
  ...speedTest({ maxRaftState: 1000 }),
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-recover',
  goName: 'TestSnapshotRecover<part>',
  ...genericTest({ clients: 1, servers: 5, restarts: true, maxRaftState: 1000 }),
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-recover-many-clients',
  goName: 'TestSnapshotRecoverManyClients<part>',
  ...genericTest({
    clients: 20,
    servers: 5,
    restarts: true,
    maxRaftState: 1000,
    burst: { operations: 20, everyMs: 500 },
  }),
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-unreliable',
  goName: 'TestSnapshotUnreliable<part>',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, maxRaftState: 1000 }),
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-unreliable-recover',
  goName: 'TestSnapshotUnreliableRecover<part>',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, restarts: true, maxRaftState: 1000 }),
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition',
  goName: 'TestSnapshotUnreliableRecoverConcurrentPartition<part>',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, restarts: true, partitions: true, maxRaftState: 1000 }),
});

tests.add(KVRAFT, {
  name: 'kvraft/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable',
  goName: 'TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable<part>',
  points: 2,
  ...genericTest({
    clients: 15,
    servers: 7,
    isUnreliable: true,
    restarts: true,
    partitions: true,
    hasRandomKeys: true,
    maxRaftState: 1000,
    burst: { operations: 15, everyMs: 400 },
  }),
});
