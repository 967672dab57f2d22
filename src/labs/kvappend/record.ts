import { oneServerOffer } from '../../testkit/key-value/offers.ts';
import type { LabRecord } from '../lab-record.ts';
import { KvappendCluster } from './cluster.ts';
import { KVAPPEND } from './contract.ts';
import { tests as course } from './course.ts';
import { KVAPPEND_ENTRY } from './entry.ts';
import { tests as extra } from './extra.ts';
import * as limits from './limits.ts';
import { kvappendSearch } from './search.ts';

export const kvappend: LabRecord = {
  entries: [KVAPPEND_ENTRY],
  contract: KVAPPEND,
  parts: [{ name: 'kvappend', title: 'Key/value server', seeds: 2 }],
  tests: [course, extra],
  scenarios: { kvappend: oneServerOffer(KVAPPEND_ENTRY, KvappendCluster) },
  searches: [kvappendSearch],
  limits: () => limits,
  lemmas: async () => (await import('../../testkit/key-value/lemmas/lemmas.ts')).lemmas,
};
