import { serviceSwarm, TestList, VERSIONS } from '../../../testkit/verbs.ts';
import { Kvraft1Cluster } from '../cluster.ts';
import { KVRAFT1 } from '../lab.ts';
import { KVRAFT1_SEARCHES } from '../search.ts';
import { SNAPSHOT_SITUATIONS } from '../situations.ts';

/** Our own tests of the key/value service with snapshots. */
export const tests = new TestList(KVRAFT1, 'kvraft1/snapshots', { isExtra: true });

tests.add(
  'swarm',
  'small workloads with a fault at every point, and random faults',
  serviceSwarm({
    group: Kvraft1Cluster,
    operations: VERSIONS,
    search: KVRAFT1_SEARCHES[1],
    takesSnapshots: true,
    hasOddTexts: true,
    situations: SNAPSHOT_SITUATIONS,
  }),
);
