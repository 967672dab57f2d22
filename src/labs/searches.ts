import { kvappendSearch } from './kvappend/search.ts';
import { KVRAFT_SEARCHES } from './kvraft/search.ts';
import { KVRAFT1_SEARCHES } from './kvraft1/search.ts';
import { kvsrvSearch } from './kvsrv/search.ts';
import type { LabTest } from './lab-test/lab-test.ts';
import { MAPREDUCE_SEARCH } from './mapreduce/search/search.ts';
import { RAFT_SEARCHES } from './raft/search/search.ts';
import { rsmSearch } from './rsm/search.ts';
import { shardctrlerSearch } from './shardctrler/search.ts';
import { SHARDKV_SEARCH } from './shardkv/search/search.ts';
import { SHARDKV1_SEARCHES } from './shardkv1/search/search.ts';

/** The generic scenario of each part, named `PART/search`. */
export const SEARCHES: readonly LabTest[] = [
  MAPREDUCE_SEARCH,
  ...RAFT_SEARCHES,
  ...KVRAFT_SEARCHES,
  shardctrlerSearch,
  SHARDKV_SEARCH,
  kvappendSearch,
  kvsrvSearch,
  rsmSearch,
  ...KVRAFT1_SEARCHES,
  ...SHARDKV1_SEARCHES,
];
