import { serviceOffer } from '../../testkit/key-value/offers.ts';
import type { LabRecord } from '../lab-record.ts';
import { Kvraft1Cluster } from './cluster.ts';
import { KVRAFT1 } from './contract.ts';
import { KVRAFT1_ENTRY } from './entry.ts';
import * as limits from './limits.ts';
import { KVRAFT1_SEARCHES } from './search.ts';
import { tests as serviceCourse } from './service/course.ts';
import { tests as serviceExtra } from './service/extra.ts';
import { tests as snapshotsCourse } from './snapshots/course.ts';
import { tests as snapshotsExtra } from './snapshots/extra.ts';

export const kvraft1: LabRecord = {
  entries: [KVRAFT1_ENTRY],
  contract: KVRAFT1,
  parts: [
    { name: 'kvraft1/service', title: 'Key/value service on a replicated state machine', seeds: 1 },
    { name: 'kvraft1/snapshots', title: 'Key/value service on a replicated state machine: snapshots', seeds: 1 },
  ],
  tests: [serviceCourse, serviceExtra, snapshotsCourse, snapshotsExtra],
  scenarios: {
    'kvraft1/service': serviceOffer(KVRAFT1_ENTRY, Kvraft1Cluster),
    'kvraft1/snapshots': serviceOffer(KVRAFT1_ENTRY, Kvraft1Cluster, { hasSnapshots: true }),
  },
  searches: KVRAFT1_SEARCHES,
  limits: () => limits,
  lemmas: async () => (await import('../../testkit/key-value/lemmas/lemmas.ts')).lemmas,
};
