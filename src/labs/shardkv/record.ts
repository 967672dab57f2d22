import type { LabRecord } from '../lab-record.ts';
import { SHARDKV } from './contract.ts';
import { tests as course } from './course.ts';
import { SHARDKV_ENTRY } from './entry.ts';
import { tests as extraFaults } from './extra-faults.ts';
import { tests as extraHandovers } from './extra-handovers.ts';
import * as limits from './limits.ts';
import { SHARDKV_OFFER } from './offer.ts';
import { SHARDKV_SEARCH } from './search/search.ts';

export const shardkv: LabRecord = {
  entries: [SHARDKV_ENTRY],
  contract: SHARDKV,
  parts: [{ name: 'shardkv', title: 'Sharding: the key/value service', seeds: 1 }],
  tests: [course, extraHandovers, extraFaults],
  scenarios: { shardkv: SHARDKV_OFFER },
  searches: [SHARDKV_SEARCH],
  limits: () => limits,
  lemmas: async () => (await import('../../testkit/key-value/lemmas/lemmas.ts')).lemmas,
};
