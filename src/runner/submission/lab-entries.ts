import { KVAPPEND_ENTRY } from '../../labs/kvappend/entry.ts';
import { KVRAFT_ENTRY } from '../../labs/kvraft/entry.ts';
import { KVRAFT1_ENTRY } from '../../labs/kvraft1/entry.ts';
import { KVSRV_ENTRY, LOCK_ENTRY } from '../../labs/kvsrv/entry.ts';
import { MAPREDUCE_ENTRY } from '../../labs/mapreduce/entry.ts';
import { RAFT_ENTRY } from '../../labs/raft/entry.ts';
import { RSM_ENTRY } from '../../labs/rsm/entry.ts';
import { SHARDCTRLER_ENTRY } from '../../labs/shardctrler/entry.ts';
import { SHARDKV_ENTRY } from '../../labs/shardkv/entry.ts';
import { SHARDKV1_ENTRY } from '../../labs/shardkv1/entry.ts';
import type { LabEntry } from '../../testkit/lab-test/lab-entry.ts';

/** The entries of the labs' records, for small programs, which must not load the tests. */
export const LAB_ENTRIES: readonly LabEntry[] = [
  MAPREDUCE_ENTRY,
  RAFT_ENTRY,
  KVRAFT_ENTRY,
  SHARDCTRLER_ENTRY,
  SHARDKV_ENTRY,
  KVAPPEND_ENTRY,
  KVSRV_ENTRY,
  LOCK_ENTRY,
  RSM_ENTRY,
  KVRAFT1_ENTRY,
  SHARDKV1_ENTRY,
];

export function entryCalled(name: string): LabEntry | undefined {
  return LAB_ENTRIES.find((entry) => entry.name === name);
}
