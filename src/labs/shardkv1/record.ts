import { SHARDS } from '../../sdk/shardkv1.ts';
import type { LabRecord } from '../lab-record.ts';
import { CHANGE_MS } from './cluster.ts';
import { tests as concurrentCourse } from './concurrent/course.ts';
import { tests as concurrentExtra } from './concurrent/extra.ts';
import { SHARDKV1 } from './contract.ts';
import { SHARDKV1_ENTRY } from './entry.ts';
import { tests as groupsCourse } from './groups/course.ts';
import { tests as groupsExtra } from './groups/extra.ts';
import * as limits from './limits.ts';
import { SHARDKV1_OFFER } from './offer.ts';
import { tests as recoveryCourse } from './recovery/course.ts';
import { SHARDKV1_SEARCHES } from './search/search.ts';

export const shardkv1: LabRecord = {
  entries: [SHARDKV1_ENTRY],
  contract: SHARDKV1,
  parts: [
    { name: 'shardkv1/groups', title: 'Shard groups', seeds: 1 },
    { name: 'shardkv1/recovery', title: 'Shard groups: a controller that fails', seeds: 1 },
    { name: 'shardkv1/concurrent', title: 'Shard groups: concurrent controllers', seeds: 1 },
  ],
  tests: [groupsCourse, groupsExtra, recoveryCourse, concurrentCourse, concurrentExtra],
  scenarios: { 'shardkv1/groups': SHARDKV1_OFFER },
  searches: SHARDKV1_SEARCHES,
  limits: () => ({ ...limits, SHARDS, CHANGE_MS }),
  lemmas: async () => (await import('../../testkit/key-value/lemmas/lemmas.ts')).lemmas,
};
