import { SHARDS } from '../../sdk/shardctrler.ts';
import type { LabRecord } from '../lab-record.ts';
import { SHARDCTRLER } from './contract.ts';
import { tests as course } from './course.ts';
import { SHARDCTRLER_ENTRY } from './entry.ts';
import { tests as extra } from './extra.ts';
import { shardctrlerSearch } from './search.ts';

export const shardctrler: LabRecord = {
  entries: [SHARDCTRLER_ENTRY],
  contract: SHARDCTRLER,
  parts: [{ name: 'shardctrler', title: 'Sharding: the controller', seeds: 2 }],
  tests: [course, extra],
  searches: [shardctrlerSearch],
  limits: () => ({ SHARDS }),
  lemmas: async () => (await import('./lemmas/lemmas.ts')).lemmas,
};
