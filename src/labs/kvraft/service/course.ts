import { noMinorityProgress, progress } from '../../../testkit/contract/replicated.ts';
import { exactlyOnce, freshReads } from '../../../testkit/contract/services.ts';
import {
  background,
  beyondCourse,
  type KvClerk,
  lastCall,
  TestList,
  unfinished,
  within,
} from '../../../testkit/verbs.ts';
import type { KvCluster } from '../cluster.ts';
import { expectAppends, textsToAppend } from '../expect-appends.ts';
import { genericTest } from '../generic-test.ts';
import { KVRAFT } from '../lab.ts';
import { COMPLETION_MS } from '../limits.ts';
import { SPEED_TEST } from '../speed-test.ts';

/** The course's tests of the key/value service, in its order. */
export const tests = new TestList(KVRAFT, 'kvraft/service', { goName: 'Test<name><part>' });

tests.add('basic', 'one client', genericTest({ clients: 1 }));

tests.add('speed', 'ops complete fast enough: no operation waits for a heartbeat', SPEED_TEST);

tests.add('concurrent', 'many clients', genericTest({}));

tests.add('unreliable', 'unreliable net, many clients', genericTest({ isUnreliable: true }));

const CLIENTS = 5;
const APPENDS = 10;

tests.add('unreliable-one-key', 'concurrent append to same key, unreliable: exactly once on a lossy network', {
  property: exactlyOnce,
  isUnreliable: true,
  minimum: { operations: CLIENTS * APPENDS + 1 },
  async run({ cluster }) {
    const reader = cluster.clerk();
    await cluster.soon(reader.put('k', ''));
    const appends = textsToAppend(CLIENTS, APPENDS);
    const clients = appends.map(async (texts) => {
      const clerk = cluster.clerk();
      for (const text of texts) await cluster.soon(clerk.append('k', text));
    });
    await Promise.all(clients);
    expectAppends(cluster, { key: 'k', value: await cluster.soon(reader.get('k')) }, appends);
  },
});

const SILENCE_MS = 1_000;

tests.add('one-partition', 'progress in majority, no progress in minority, completion after heal', {
  property: noMinorityProgress,
  servers: 5,
  minimum: { operations: 9, faults: { partition: 2 } },
  isHistoryBeyondCourse: true,
  async run({ cluster }) {
    const everywhere = cluster.clerk();
    await cluster.soon(everywhere.put('1', '13'));

    const leader = await cluster.checkOneLeader();
    const minority = [leader, cluster.others(leader)[0] ?? leader];
    const majority = cluster.others(...minority);
    cluster.partition(majority, minority);
    const inMajority = cluster.clerk(majority);
    await cluster.soon(inMajority.put('1', '14'));
    await cluster.expectValue(inMajority, '1', '14');

    const writer = cluster.clerk(minority);
    const latePut = background(writer.put('1', '15'));
    const reader = cluster.clerk(minority);
    const lateGet = background(reader.get('1'));
    await cluster.sleep(SILENCE_MS);
    expectWaiting(cluster, writer, reader);
    await cluster.expectValue(inMajority, '1', '14');
    await cluster.soon(inMajority.put('1', '16'));
    await cluster.expectValue(inMajority, '1', '16');
    beyondCourse(cluster.world, 'further check', () => expectWaiting(cluster, writer, reader));

    cluster.connectAll();
    for (const clerk of cluster.clerks) cluster.limit(clerk, cluster.servers);
    await cluster.soon(latePut, COMPLETION_MS);
    // The course's tester never waits for the get.
    if ((await within(cluster.world, COMPLETION_MS, lateGet)) === undefined) {
      const waiting = unfinished(cluster.world, reader.node.spec.name, COMPLETION_MS);
      cluster.failBeyondCourse('further check', progress, waiting);
    }
    await cluster.expectValue(everywhere, '1', '15');
  },
});

function expectWaiting(cluster: KvCluster, writer: KvClerk, reader: KvClerk): void {
  const waiting = cluster.history.pending.map(({ client }) => client);
  const done = [reader, writer].find(({ node }) => !waiting.includes(node.spec.name));
  if (done === undefined) return;
  const rule = done === reader ? freshReads : noMinorityProgress;
  cluster.fail(rule, { kind: 'returned-without-majority', ...lastCall(cluster, done) });
}

tests.add('many-partitions-one-client', 'partitions, one client', genericTest({ clients: 1, partitions: true }));

tests.add('many-partitions-many-clients', 'partitions, many clients', genericTest({ partitions: true }));

tests.add('persist-one-client', 'restarts, one client', genericTest({ clients: 1, restarts: true }));

tests.add('persist-concurrent', 'restarts, many clients', genericTest({ restarts: true }));

tests.add(
  'persist-concurrent-unreliable',
  'unreliable net, restarts, many clients',
  genericTest({ isUnreliable: true, restarts: true }),
);

tests.add('persist-partition', 'restarts, partitions, many clients', genericTest({ restarts: true, partitions: true }));

tests.add('persist-partition-unreliable', 'unreliable net, restarts, partitions, many clients', {
  holdRuns: 1,
  ...genericTest({ isUnreliable: true, restarts: true, partitions: true }),
});

tests.add(
  'persist-partition-unreliable-linearizable',
  'unreliable net, restarts, partitions, random keys, many clients',
  {
    points: 2,
    ...genericTest({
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
