import { serviceOffer } from '../../testkit/key-value/offers.ts';
import type { LabRecord } from '../lab-record.ts';
import { KvCluster } from './cluster.ts';
import { KVRAFT } from './contract.ts';
import { KVRAFT_ENTRY } from './entry.ts';
import * as limits from './limits.ts';
import { KVRAFT_SEARCHES } from './search.ts';
import { tests as serviceCourse } from './service/course.ts';
import { tests as serviceExtra } from './service/extra.ts';
import { tests as snapshotsCourse } from './snapshots/course.ts';
import { tests as snapshotsExtra } from './snapshots/extra.ts';

export const kvraft: LabRecord = {
  entries: [KVRAFT_ENTRY],
  contract: KVRAFT,
  parts: [
    { name: 'kvraft/service', title: 'Key/value service', seeds: 1 },
    { name: 'kvraft/snapshots', title: 'Key/value service: snapshots', seeds: 1 },
  ],
  tests: [serviceCourse, serviceExtra, snapshotsCourse, snapshotsExtra],
  scenarios: {
    'kvraft/service': serviceOffer(KVRAFT_ENTRY, KvCluster),
    'kvraft/snapshots': serviceOffer(KVRAFT_ENTRY, KvCluster, { hasSnapshots: true }),
  },
  searches: KVRAFT_SEARCHES,
  limits: () => limits,
  lemmas: async () => (await import('../../testkit/key-value/lemmas/lemmas.ts')).lemmas,
};
