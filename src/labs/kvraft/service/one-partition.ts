import { freshReads, noMinorityProgress, progress } from '../../key-value/properties.ts';
import { background } from '../../lab-test/background.ts';
import { beyondCourse } from '../../lab-test/checks.ts';
import { within } from '../../lab-test/within.ts';
import type { KvCluster } from '../cluster.ts';
import { defineKvTest } from '../define-kv-test.ts';

const SILENCE_MS = 1_000;
/** An election may be due after the heal, and then the clerks' next attempt. */
const COMPLETION_MS = 4_000;

export const onePartition = defineKvTest({
  name: 'kvraft/service/one-partition',
  title: 'progress in majority, no progress in minority, completion after heal',
  property: noMinorityProgress,
  servers: 5,
  faults: ['the leader and one follower partitioned from the other three'],
  minimum: { operations: 9, faults: { partition: 2 } },
  isHistoryBeyondCourse: true,
  async run({ cluster }) {
    const everywhere = cluster.newClerk();
    await cluster.soon(everywhere.put('1', '13'));

    const leader = await cluster.electedLeader();
    const minority = [leader, cluster.others(leader)[0] ?? leader];
    const majority = cluster.others(...minority);
    cluster.partition(majority, minority);
    const inMajority = cluster.newClerk(majority);
    await cluster.soon(inMajority.put('1', '14'));
    await cluster.expectValue(inMajority, '1', '14');

    const latePut = watched(cluster.newClerk(minority).put('1', '15'));
    const lateGet = watched(cluster.newClerk(minority).get('1'));
    await cluster.elapse(SILENCE_MS);
    expectNoneDone(cluster, latePut.isDone(), lateGet.isDone());
    await cluster.expectValue(inMajority, '1', '14');
    await cluster.soon(inMajority.put('1', '16'));
    await cluster.expectValue(inMajority, '1', '16');
    beyondCourse(cluster.world, 'further check', () => expectNoneDone(cluster, latePut.isDone(), lateGet.isDone()));

    cluster.heal();
    for (const clerk of cluster.clerks) cluster.limit(clerk, cluster.servers);
    await cluster.soon(latePut.promise, COMPLETION_MS);
    // The course's tester never waits for the get.
    if ((await within(cluster.world, COMPLETION_MS, lateGet.promise)) === undefined) {
      cluster.failBeyondCourse('further check', progress, {
        message: 'a get from the minority did not complete after the partition had healed',
        expected: `an answer within ${COMPLETION_MS / 1000} s after that of the put`,
        actual: 'its clerk is still waiting',
      });
    }
    await cluster.expectValue(everywhere, '1', '15');
  },
});

function expectNoneDone(cluster: KvCluster, isPutDone: boolean, isGetDone: boolean): void {
  if (isGetDone) {
    cluster.fail(freshReads, {
      message: 'a get completed on servers that cannot reach a majority',
      expected: 'no reply: the majority may have moved on without them',
      actual: 'the leader from before the partition answered it',
    });
  }
  if (isPutDone) {
    cluster.fail(noMinorityProgress, {
      message: 'a put completed on servers that cannot reach a majority',
      expected: 'no reply: a minority cannot commit',
      actual: 'the leader from before the partition acknowledged it',
    });
  }
}

function watched<T>(operation: Promise<T>): { promise: Promise<T>; isDone: () => boolean } {
  let isDone = false;
  const promise = background(
    operation.finally(() => {
      isDone = true;
    }),
  );
  return { promise, isDone: () => isDone };
}
