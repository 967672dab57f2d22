import { freshReads, noMinorityProgress } from '../../key-value/properties.ts';
import { expectFound } from '../../key-value/versioned/expect-answer.ts';
import { background } from '../../lab-test/background.ts';
import { within } from '../../lab-test/within.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';

const SILENCE_MS = 1_000;
/** An election may be due after the heal, and then the clerks' next attempt. */
const COMPLETION_MS = 4_000;

export const onePartition = defineKvraft1Test({
  name: 'kvraft1/service/one-partition',
  title: 'progress in majority, no progress in minority, completion after heal',
  property: noMinorityProgress,
  servers: 5,
  isUnreliable: true,
  faults: ['the leader and one follower partitioned from the other three'],
  minimum: { operations: 8, faults: { partition: 2 } },
  async run({ cluster }) {
    const judge = () => cluster.expectLinearizable();
    const everywhere = cluster.newClerk();
    const first = await cluster.write(everywhere, 'k', '13');

    const leader = await cluster.electedLeader();
    const minority = [leader, cluster.others(leader)[0] ?? leader];
    const majority = cluster.others(...minority);
    cluster.partition(majority, minority);
    const inMajority = cluster.newClerk(majority);
    await cluster.write(inMajority, 'k', '14');

    const latePut = background(cluster.newClerk(minority).put('k', '15', first + 1));
    const lateGet = background(cluster.newClerk(minority).get('k'));
    if ((await within(cluster.world, SILENCE_MS, lateGet)) !== undefined) {
      cluster.fail(freshReads, {
        message: 'a get completed on servers that cannot reach a majority',
        expected: 'no reply: the majority may have moved on without them',
        actual: 'the leader from before the partition answered it',
      });
    }
    if ((await within(cluster.world, SILENCE_MS, latePut)) !== undefined) {
      cluster.fail(noMinorityProgress, {
        message: 'a put completed on servers that cannot reach a majority',
        expected: 'no reply: a minority cannot commit',
        actual: 'the leader from before the partition acknowledged it',
      });
    }
    await expectFound(cluster.soon(inMajority.get('k')), { value: '14', version: first + 1 }, judge);

    cluster.heal();
    for (const clerk of cluster.clerks) cluster.limit(clerk, cluster.servers);
    // Both are awaited, and the whole history shows whether they returned what is right.
    await cluster.soon(Promise.all([latePut, lateGet]), COMPLETION_MS);
    await expectFound(cluster.soon(everywhere.get('k')), { value: '15', version: first + 2 }, judge);
  },
});
