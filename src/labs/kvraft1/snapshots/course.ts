import { catchUpBySnapshot, smallSnapshots } from '../../../testkit/contract/replicated.ts';
import {
  ELECTION_MS,
  expectSizes,
  expectSmallSnapshots,
  type SimNode,
  settle,
  type TestDefinition,
  TestList,
  type VersionedClerk,
} from '../../../testkit/verbs.ts';
import type { Kvraft1Cluster } from '../cluster.ts';
import { type GenericTestOptions, genericTest } from '../generic-test.ts';
import { KVRAFT1_COURSE, type Kvraft1Scenario } from '../lab.ts';
import { type Entry, expectEntry, putAtLeastOnce } from '../put-at-least-once.ts';
import { SPEED_TEST } from '../speed-test.ts';

const maxRaftState = 1_000;

/** The course's tests of the key/value service with snapshots, in its order. */
export const tests = new TestList(KVRAFT1_COURSE, 'kvraft1/snapshots', { goName: 'Test<name><part>', maxRaftState });

const PUTS = 50;
/** The log of all puts would be longer than a trimmed log may be. */
const VALUE_CHARS = 150;

tests.add('snapshot-rpc', 'InstallSnapshot RPC: a lagging server catches up from a snapshot', {
  property: catchUpBySnapshot,
  minimum: { operations: PUTS, faults: { partition: 3 } },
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
    for (let i = 0; i < PUTS; i++) await create(withoutThird, String(i));
    await cluster.sleep(ELECTION_MS);
    const b = await create(withoutThird, 'b');
    expectSizes(cluster);

    // Nothing is committed now without the server that has missed so much.
    cluster.partition([first, third], [second]);
    const withThird = cluster.clerk([first, third]);
    const c = await create(withThird, 'c');
    await create(withThird, 'd');
    for (const entry of [a, b, numbered('1'), numbered('49')]) await expectEntry(cluster, withThird, entry);

    cluster.connectAll();
    const e = await create(everywhere, 'e');
    for (const entry of [c, e, numbered('1')]) await expectEntry(cluster, everywhere, entry);
  },
  async ensurePremise(cluster, phase) {
    if (cluster.log.installedBy(...cluster.servers) > 0) return;
    phase.stage('no snapshot was installed yet, so a server misses fifty long values');
    await settle(cluster);
    await catchUpOnLongValues(cluster);
  },
});

function textOf(i: number): string {
  return String(i).padEnd(VALUE_CHARS, '.');
}

/** A server misses more than a trimmed log holds. */
async function catchUpOnLongValues(cluster: Kvraft1Cluster): Promise<void> {
  const [first, second, third] = cluster.servers as [SimNode, SimNode, SimNode];
  const everywhere = cluster.clerk();
  await cluster.write(everywhere, 'long a', 'A');

  cluster.partition([first, second], [third]);
  const withoutThird = cluster.clerk([first, second]);
  for (let i = 0; i < PUTS; i++) await cluster.write(withoutThird, `long ${i}`, textOf(i));
  expectSizes(cluster);

  // Nothing is committed now without the server that has missed so much.
  cluster.partition([first, third], [second]);
  const withThird = cluster.clerk([first, third]);
  await cluster.write(withThird, 'long b', 'B');
  for (let i = 0; i < PUTS; i++) {
    await expectEntry(cluster, withThird, { key: `long ${i}`, value: textOf(i), version: 1 });
  }
  const { log } = cluster;
  if (log.isObserving && log.installedBy(third) === 0) {
    cluster.fail(catchUpBySnapshot, {
      kind: 'no-snapshot-delivered',
      node: third.spec.name,
      sinceMs: 0,
    });
  }

  cluster.connectAll();
  await cluster.write(everywhere, 'long c', 'C');
  await expectEntry(cluster, everywhere, { key: 'long b', value: 'B', version: 1 });
}

const SNAPSHOT_SIZE_PUTS = 400;

tests.add('snapshot-size', 'snapshot size is reasonable', {
  property: smallSnapshots,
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

tests.add('speed', 'ops complete fast enough: no operation waits for a heartbeat', SPEED_TEST);

function withSnapshots(options: GenericTestOptions): TestDefinition<Kvraft1Scenario> {
  return genericTest({ ...options, maxRaftState });
}

tests.add('snapshot-recover', 'restarts, snapshots, one client', withSnapshots({ clients: 1, crashes: true }));

tests.add(
  'snapshot-recover-many-clients',
  'restarts, snapshots, many clients',
  withSnapshots({ clients: 20, crashes: true }),
);

tests.add('snapshot-unreliable', 'unreliable net, snapshots, many clients', withSnapshots({ isUnreliable: true }));

tests.add(
  'snapshot-unreliable-recover',
  'unreliable net, restarts, snapshots, many clients',
  withSnapshots({ isUnreliable: true, crashes: true }),
);

tests.add(
  'snapshot-unreliable-recover-concurrent-partition',
  'unreliable net, restarts, partitions, snapshots, many clients',
  withSnapshots({ isUnreliable: true, crashes: true, partitions: true }),
);

tests.add(
  'snapshot-unreliable-recover-concurrent-partition-linearizable',
  'unreliable net, restarts, partitions, snapshots, random keys, many clients',
  {
    points: 2,
    ...withSnapshots({ clients: 15, servers: 7, isUnreliable: true, crashes: true, partitions: true, keys: 100 }),
  },
);
