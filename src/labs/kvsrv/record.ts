import { oneServerOffer } from '../../testkit/key-value/offers.ts';
import type { LabRecord } from '../lab-record.ts';
import { KvsrvCluster } from './cluster.ts';
import { KVSRV_ENTRY, LOCK_ENTRY } from './entry.ts';
import * as limits from './limits.ts';
import { LOCK } from './lock/contract.ts';
import { tests as lockCourse } from './lock/course.ts';
import { tests as lockExtra } from './lock/extra.ts';
import { CLERKS, KEPT_PER_CLERK } from './memory.ts';
import { kvsrvSearch } from './search.ts';
import { tests as serverCourse } from './server/course.ts';
import { tests as serverExtra } from './server/extra.ts';

export const kvsrv: LabRecord = {
  entries: [KVSRV_ENTRY, LOCK_ENTRY],
  contract: LOCK,
  parts: [{ name: 'kvsrv', title: 'Key/value server and lock', seeds: 6 }],
  tests: [serverCourse, serverExtra, lockCourse, lockExtra],
  scenarios: { kvsrv: oneServerOffer(KVSRV_ENTRY, KvsrvCluster) },
  searches: [kvsrvSearch],
  limits: () => ({ ...limits, CLERKS, KEPT_ENTRIES: CLERKS * KEPT_PER_CLERK }),
  lemmas: async () => (await import('./lemmas/lemmas.ts')).lemmas,
};
