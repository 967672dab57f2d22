import { catchUpBySnapshot, smallSnapshots } from '../../../testkit/contract/replicated.ts';
import {
  ELECTION_MS,
  expectSizes,
  expectSmallSnapshots,
  type SimNode,
  settle,
  type TestDefinition,
  TestList,
} from '../../../testkit/verbs.ts';
import type { KvCluster } from '../cluster.ts';
import { type GenericTestOptions, genericTest } from '../generic-test.ts';
import { KVRAFT, type KvScenario } from '../lab.ts';
import { SPEED_TEST } from '../speed-test.ts';

const maxRaftState = 1_000;

/** The course's tests of the key/value service with snapshots, in its order. */
export const tests = new TestList(KVRAFT, 'kvraft/snapshots', { goName: 'Test<name><part>', maxRaftState });

const PUTS = 50;
/** The log of all puts would be longer than a trimmed log may be. */
const VALUE_CHARS = 150;

tests.add('snapshot-rpc', 'InstallSnapshot RPC: a lagging server catches up from a snapshot', {
  property: catchUpBySnapshot,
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

  cluster.connectAll();
  await cluster.soon(everywhere.put('e', 'E'));
  await cluster.expectValue(everywhere, 'c', 'C');
  await cluster.expectValue(everywhere, 'e', 'E');
  await cluster.expectValue(everywhere, '1', textOf(1));
}

const ROUNDS = 200;

tests.add('snapshot-size', 'snapshot size is reasonable', {
  property: smallSnapshots,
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

tests.add('speed', 'ops complete fast enough: no operation waits for a heartbeat', SPEED_TEST);

function withSnapshots(options: GenericTestOptions): TestDefinition<KvScenario> {
  return genericTest({ ...options, maxRaftState });
}

tests.add('snapshot-recover', 'restarts, snapshots, one client', withSnapshots({ clients: 1, restarts: true }));

tests.add(
  'snapshot-recover-many-clients',
  'restarts, snapshots, many clients',
  withSnapshots({ clients: 20, restarts: true, burst: { operations: 20, everyMs: 500 } }),
);

tests.add('snapshot-unreliable', 'unreliable net, snapshots, many clients', withSnapshots({ isUnreliable: true }));

tests.add(
  'snapshot-unreliable-recover',
  'unreliable net, restarts, snapshots, many clients',
  withSnapshots({ isUnreliable: true, restarts: true }),
);

tests.add(
  'snapshot-unreliable-recover-concurrent-partition',
  'unreliable net, restarts, partitions, snapshots, many clients',
  withSnapshots({ isUnreliable: true, restarts: true, partitions: true }),
);

tests.add(
  'snapshot-unreliable-recover-concurrent-partition-linearizable',
  'unreliable net, restarts, partitions, snapshots, random keys, many clients',
  {
    points: 2,
    ...withSnapshots({
      clients: 15,
      servers: 7,
      isUnreliable: true,
      restarts: true,
      partitions: true,
      hasRandomKeys: true,
      burst: { operations: 15, everyMs: 400 },
    }),
  },
);
