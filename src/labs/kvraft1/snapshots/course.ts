import { catchUpBySnapshot, smallSnapshots } from '../../../contract/replicated.ts';
import {
  ELECTION_MS,
  expectFound,
  expectSizes,
  expectSmallSnapshots,
  type SimNode,
  settle,
  TestList,
  type VersionedClerk,
} from '../../../testkit/verbs.ts';
import type { Kvraft1Cluster } from '../cluster.ts';
import { genericTest } from '../generic-test.ts';
import { KVRAFT1_COURSE } from '../lab.ts';
import { type Entry, expectEntry, putAtLeastOnce } from '../put-at-least-once.ts';
import { speedTest } from '../speed-test.ts';

/** The course's tests of the key/value service with snapshots, in its order. */
export const tests = new TestList();

const SNAPSHOT_RPC_PUTS = 50;
/** The log of all puts would be longer than a trimmed log may be. */
const VALUE_CHARS = 150;

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-rpc',
  title: 'InstallSnapshot RPC: a lagging server catches up from a snapshot',
  goName: 'TestSnapshotRPC<part>',
  property: catchUpBySnapshot,
  servers: 3,
  maxRaftState: 1_000,
  minimum: { operations: SNAPSHOT_RPC_PUTS, faults: { partition: 3 } },
  async run({ cluster }) {
    const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
    const create = (clerk: VersionedClerk, key: string) =>
      putAtLeastOnce(cluster, clerk, { key, value: key.toUpperCase(), version: 0 });
    const numbered = (key: string) => ({ key, value: key, version: 1 });
    const everywhere = cluster.clerk();
    const a = await create(everywhere, 'a');
    await expectEntry(cluster, everywhere, a);

    cluster.partition([first, second], [third]);
    const withoutThird = cluster.clerk([first, second]);
    for (let i = 0; i < SNAPSHOT_RPC_PUTS; i++) await create(withoutThird, String(i));
    await cluster.sleep(ELECTION_MS);
    const b = await create(withoutThird, 'b');
    expectSizes(cluster);

    // Nothing is committed now without the server that has missed so much.
    cluster.partition([first, third], [second]);
    const withThird = cluster.clerk([first, third]);
    const c = await create(withThird, 'c');
    await create(withThird, 'd');
    for (const entry of [a, b, numbered('1'), numbered('49')]) await expectEntry(cluster, withThird, entry);

    cluster.heal();
    const e = await create(everywhere, 'e');
    for (const entry of [c, e, numbered('1')]) await expectEntry(cluster, everywhere, entry);
  },
  async ensurePremise(cluster, phase) {
    if (cluster.log.installedBy(...cluster.servers) > 0) return;
    phase.stage('no snapshot was installed yet, so a server misses fifty long values');
    await settle(cluster);
    await catchUpOnLongValues(cluster, 'long ');
  },
});

function textOf(i: number): string {
  return String(i).padEnd(VALUE_CHARS, '.');
}

/** A server misses more than a trimmed log holds. @param prefix makes the keys new ones. */
async function catchUpOnLongValues(cluster: Kvraft1Cluster, prefix = ''): Promise<void> {
  const PUTS = 50;
  const judge = () => cluster.expectLinearizable();
  const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
  const everywhere = cluster.clerk();
  await cluster.write(everywhere, `${prefix}a`, 'A');

  cluster.partition([first, second], [third]);
  const withoutThird = cluster.clerk([first, second]);
  for (let i = 0; i < PUTS; i++) await cluster.write(withoutThird, `${prefix}${i}`, textOf(i));
  expectSizes(cluster);

  // Nothing is committed now without the server that has missed so much.
  cluster.partition([first, third], [second]);
  const withThird = cluster.clerk([first, third]);
  await cluster.write(withThird, `${prefix}b`, 'B');
  for (let i = 0; i < PUTS; i++) {
    await expectFound(cluster, withThird, { key: `${prefix}${i}`, value: textOf(i), version: 1 }, judge);
  }
  const { log } = cluster;
  if (log.isObserving && log.installedBy(third) === 0) {
    cluster.fail(catchUpBySnapshot, {
      kind: 'no-snapshot-delivered',
      node: third.spec.name,
      sinceMs: 0,
    });
  }

  cluster.heal();
  await cluster.write(everywhere, `${prefix}c`, 'C');
  await expectFound(cluster, everywhere, { key: `${prefix}b`, value: 'B', version: 1 }, judge);
}

const SNAPSHOT_SIZE_PUTS = 400;

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-size',
  title: 'snapshot size is reasonable',
  goName: 'TestSnapshotSize<part>',
  property: smallSnapshots,
  servers: 3,
  maxRaftState: 1_000,
  minimum: { operations: 2 * SNAPSHOT_SIZE_PUTS },
  async run({ cluster }) {
    const clerk = cluster.clerk();
    let entry: Entry = { key: 'x', value: '', version: 0 };
    for (let put = 0; put < SNAPSHOT_SIZE_PUTS; put++) {
      entry = await putAtLeastOnce(cluster, clerk, { ...entry, value: String(put % 2) });
      await expectEntry(cluster, clerk, entry);
    }
    expectSizes(cluster);
    expectSmallSnapshots(cluster);
  },
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/speed',
  goName: 'TestSpeed<part>',
  isLong: true,
  ...speedTest({ maxRaftState: 1_000 }),
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-recover',
  goName: 'TestSnapshotRecover<part>',
  ...genericTest({ clients: 1, servers: 5, crashes: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-recover-many-clients',
  goName: 'TestSnapshotRecoverManyClients<part>',
  ...genericTest({
    clients: 20,
    servers: 5,
    crashes: true,
    maxRaftState: 1_000,
  }),
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-unreliable',
  goName: 'TestSnapshotUnreliable<part>',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-unreliable-recover',
  goName: 'TestSnapshotUnreliableRecover<part>',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, crashes: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition',
  goName: 'TestSnapshotUnreliableRecoverConcurrentPartition<part>',
  ...genericTest({ clients: 5, servers: 5, isUnreliable: true, crashes: true, partitions: true, maxRaftState: 1_000 }),
});

tests.add(KVRAFT1_COURSE, {
  name: 'kvraft1/snapshots/snapshot-unreliable-recover-concurrent-partition-linearizable',
  goName: 'TestSnapshotUnreliableRecoverConcurrentPartitionLinearizable<part>',
  points: 2,
  ...genericTest({
    clients: 15,
    servers: 7,
    isUnreliable: true,
    crashes: true,
    partitions: true,
    keys: 100,
    maxRaftState: 1_000,
  }),
});
