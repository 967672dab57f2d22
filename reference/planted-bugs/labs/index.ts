import type { LabBug } from '../../../src/round/selfcheck/planted-bug.ts';
import { GLOMERS_BUGS } from './glomers.ts';
import { KVAPPEND_BUGS } from './kvappend.ts';
import { KVRAFT_BUGS } from './kvraft.ts';
import { KVRAFT1_BUGS } from './kvraft1.ts';
import { KVSRV_BUGS } from './kvsrv.ts';
import { LOCK_BUGS } from './lock.ts';
import { MAPREDUCE_BUGS } from './mapreduce.ts';
import { RAFT_BUGS } from './raft.ts';
import { RSM_BUGS } from './rsm.ts';
import { SHARDCTRLER_BUGS } from './shardctrler.ts';
import { SHARDKV_BUGS } from './shardkv.ts';
import { SHARDKV1_BUGS } from './shardkv1.ts';

/**
 * The planted bugs of the labs. A letter stands for one lab: R Raft, K key/value, C controller, S shards,
 * M MapReduce. The systems have letters of their own (`../systems/index.ts`).
 */
export const LAB_BUGS: readonly LabBug[] = [
  ...GLOMERS_BUGS,
  ...RAFT_BUGS,
  ...KVRAFT_BUGS,
  ...SHARDCTRLER_BUGS,
  ...SHARDKV_BUGS,
  ...MAPREDUCE_BUGS,
  ...KVAPPEND_BUGS,
  ...KVSRV_BUGS,
  ...LOCK_BUGS,
  ...RSM_BUGS,
  ...KVRAFT1_BUGS,
  ...SHARDKV1_BUGS,
];

export function labBug(id: string): LabBug {
  const bug = LAB_BUGS.find((each) => each.id === id);
  if (bug === undefined) throw new Error(`there is no planted bug ${id}`);
  return bug;
}
