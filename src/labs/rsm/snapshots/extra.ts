import { submissionsReturn } from '../../../testkit/contract/rsm.ts';
import { cutOffLeader, TestList } from '../../../testkit/verbs.ts';
import { RSM } from '../lab.ts';
import { swarmTest } from '../swarm-test.ts';

/** Our own tests of the replicated state machine with snapshots. */
export const tests = new TestList(RSM, 'kvraft1/snapshots', { isExtra: true });

const SUBMISSIONS = 5;
const SUMS = 60;

tests.add('overtaken-by-snapshot', 'requests at a deposed leader return when a snapshot replaces their entries', {
  property: submissionsReturn,
  hint: 'a request waits for an index that an installed snapshot covers, so its entry is never delivered; the snapshot is not restored',
  maxRaftState: 1_000,
  minimum: { sums: SUMS + 1, faults: { partition: 2 } },
  async run({ cluster }) {
    await cluster.submit();
    const { leader, others } = await cutOffLeader(cluster);
    const waiting = cluster.submitManyAt(leader, SUBMISSIONS);
    for (let sum = 0; sum < SUMS; sum++) await cluster.submit('inc', others);
    cluster.connectAll();
    await cluster.outcomesOf(waiting);
    await cluster.expectCount(SUMS + 1);
  },
});

tests.add(
  'rsm-swarm',
  'small workloads with a fault at every point, and random faults',
  swarmTest({ takesSnapshots: true }),
);
