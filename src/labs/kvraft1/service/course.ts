import { noMinorityProgress } from '../../../testkit/contract/replicated.ts';
import { freshReads } from '../../../testkit/contract/services.ts';
import { asFurtherCheck, background, ELECTION_MS, lastCall, TestList, within } from '../../../testkit/verbs.ts';
import { genericTest } from '../generic-test.ts';
import { KVRAFT1_COURSE } from '../lab.ts';
import { COMPLETION_MS } from '../limits.ts';
import { expectEntry, putAtLeastOnce } from '../put-at-least-once.ts';
import { SPEED_TEST } from '../speed-test.ts';

/** The course's tests of the key/value service, in its order. */
export const tests = new TestList(KVRAFT1_COURSE, 'kvraft1/service', { goName: 'Test<name><part>' });

tests.add('basic', 'one client', genericTest({ clients: 1 }));

tests.add('speed', 'ops complete fast enough: no operation waits for a heartbeat', SPEED_TEST);

tests.add('concurrent', 'many clients', genericTest({}));

tests.add('unreliable', 'unreliable net, many clients', genericTest({ isUnreliable: true }));

const SILENCE_MS = 1_000;

tests.add('one-partition', 'progress in majority, no progress in minority, completion after heal', {
  property: noMinorityProgress,
  servers: 5,
  isUnreliable: true,
  minimum: { operations: 8, faults: { partition: 2 } },
  async run({ cluster }) {
    const { world } = cluster;
    const everywhere = cluster.clerk();
    const first = await putAtLeastOnce(cluster, everywhere, { key: 'k', value: '13', version: 0 });

    const leader = await cluster.checkOneLeader();
    const minority = [leader, ...cluster.others(leader).slice(-1)];
    const majority = cluster.others(...minority);
    cluster.partition(majority, minority);
    const inMajority = cluster.clerk(majority);
    const second = await putAtLeastOnce(cluster, inMajority, { ...first, value: '14' });
    await expectEntry(cluster, inMajority, second);

    const [writer, reader] = [cluster.clerk(minority), cluster.clerk(minority)];
    const latePut = background(putAtLeastOnce(cluster, writer, { ...second, value: '15' }, (put) => put));
    const lateGet = reader.get('k');
    const early = await within(world, SILENCE_MS, Promise.race([latePut.then(() => 'put'), lateGet.then(() => 'get')]));
    if (early !== undefined) {
      cluster.fail(early === 'get' ? freshReads : noMinorityProgress, {
        kind: 'returned-without-majority',
        ...lastCall(cluster, early === 'get' ? reader : writer),
      });
    }
    await expectEntry(cluster, inMajority, second);
    await expectEntry(cluster, inMajority, await putAtLeastOnce(cluster, inMajority, { ...second, value: '16' }));

    cluster.connectAll();
    for (const clerk of [writer, reader]) cluster.limit(clerk, cluster.servers);
    const [last] = await Promise.all([cluster.soon(latePut, COMPLETION_MS), cluster.sleep(ELECTION_MS)]);
    await expectEntry(cluster, everywhere, last);
    await asFurtherCheck(world, cluster.soon(lateGet));
  },
});

tests.add('many-partitions-one-client', 'partitions, one client', genericTest({ clients: 1, partitions: true }));

tests.add('many-partitions-many-clients', 'partitions, many clients', genericTest({ partitions: true }));

tests.add('persist-one-client', 'restarts, one client', genericTest({ clients: 1, crashes: true }));

tests.add('persist-concurrent', 'restarts, many clients', genericTest({ crashes: true }));

tests.add(
  'persist-concurrent-unreliable',
  'unreliable net, restarts, many clients',
  genericTest({ isUnreliable: true, crashes: true }),
);

tests.add('persist-partition', 'restarts, partitions, many clients', genericTest({ crashes: true, partitions: true }));

tests.add(
  'persist-partition-unreliable',
  'unreliable net, restarts, partitions, many clients',
  genericTest({ isUnreliable: true, crashes: true, partitions: true }),
);

tests.add(
  'persist-partition-unreliable-linearizable',
  'unreliable net, restarts, partitions, random keys, many clients',
  {
    points: 2,
    ...genericTest({ clients: 15, servers: 7, isUnreliable: true, crashes: true, partitions: true, keys: 100 }),
  },
);
