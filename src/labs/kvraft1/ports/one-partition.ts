import { freshReads, noMinorityProgress } from '../../key-value/properties.ts';
import { ELECTION_MS } from '../../key-value/service-group.ts';
import { background } from '../../lab-test/background.ts';
import { asFurtherCheck, definePort } from '../../lab-test/define-port.ts';
import { within } from '../../lab-test/within.ts';
import { defineKvraft1Test } from '../define-kvraft1-test.ts';
import { onePartition } from '../service/one-partition.ts';
import { expectEntry, putAtLeastOnce } from './put-at-least-once.ts';

const SILENCE_MS = 1_000;
const COMPLETION_MS = ELECTION_MS + 3_000;

export const onePartitionPort = definePort(defineKvraft1Test, onePartition, {
  servers: 5,
  isUnreliable: true,
  minimum: { operations: 8, faults: { partition: 2 } },
  async run({ cluster }) {
    const { world } = cluster;
    const everywhere = cluster.newClerk();
    const first = await putAtLeastOnce(cluster, everywhere, { key: 'k', value: '13', version: 0 });

    const leader = await cluster.electedLeader();
    const minority = [leader, ...cluster.others(leader).slice(-1)];
    const majority = cluster.others(...minority);
    cluster.partition(majority, minority);
    const inMajority = cluster.newClerk(majority);
    const second = await putAtLeastOnce(cluster, inMajority, { ...first, value: '14' });
    await expectEntry(cluster, inMajority, second);

    const [writer, reader] = [cluster.newClerk(minority), cluster.newClerk(minority)];
    const latePut = background(putAtLeastOnce(cluster, writer, { ...second, value: '15' }, (put) => put));
    const lateGet = reader.get('k');
    const early = await within(world, SILENCE_MS, Promise.race([latePut.then(() => 'put'), lateGet.then(() => 'get')]));
    if (early !== undefined) {
      cluster.fail(early === 'get' ? freshReads : noMinorityProgress, {
        message: `a ${early} completed on servers that cannot reach a majority`,
        expected: 'no reply: a minority cannot commit, and the majority may have moved on without it',
        actual: 'the leader from before the partition answered it',
      });
    }
    await expectEntry(cluster, inMajority, second);
    await expectEntry(cluster, inMajority, await putAtLeastOnce(cluster, inMajority, { ...second, value: '16' }));

    cluster.heal();
    for (const clerk of [writer, reader]) cluster.limit(clerk, cluster.servers);
    const [last] = await Promise.all([cluster.soon(latePut, COMPLETION_MS), cluster.elapse(ELECTION_MS)]);
    await expectEntry(cluster, everywhere, last);
    await asFurtherCheck(world, cluster.soon(lateGet));
  },
});
